package io.leme.store.storage;

import io.leme.store.base.Bytes;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Merges two sorted cursors: rows of `changes` hide the rows of `below` with the same keys.
public final class OverlayCursor implements Cursor {
    private final ChangeCursor changes;
    private final Cursor below;
    private final boolean reverse;

    /// The next keys of both cursors; null at their ends.
    private @Nullable Bytes changedKey;

    private @Nullable Bytes belowKey;

    /// Whether the current row is that of the change.
    private boolean onChange;

    private boolean onBelow;
    private boolean started;
    private boolean closed;

    /// @param reverse whether both cursors go from the last row to the first
    public OverlayCursor(ChangeCursor changes, Cursor below, boolean reverse) {
        this.reverse = reverse;
        this.changes = changes;
        this.below = below;
    }

    @Override
    public boolean next() {
        start();
        if (onBelow) {
            advanceBelow();
        } else if (onChange) {
            advanceChanges();
        }
        return chooseRow();
    }

    @Override
    public boolean seek(Bytes target) {
        start();
        if (changedKey != null && changedKey.compareTo(target) < 0) {
            changedKey = changes.seek(target) ? changes.key() : null;
        }
        if (belowKey != null && belowKey.compareTo(target) < 0) {
            belowKey = below.seek(target) ? below.key() : null;
        }
        return chooseRow();
    }

    @Override
    public boolean seekBelow(Bytes target) {
        start();
        if (changedKey != null && changedKey.compareTo(target) >= 0) {
            changedKey = changes.seekBelow(target) ? changes.key() : null;
        }
        if (belowKey != null && belowKey.compareTo(target) >= 0) {
            belowKey = below.seekBelow(target) ? below.key() : null;
        }
        return chooseRow();
    }

    /// The constructor reads no row, because nobody would close `below` if that failed.
    private void start() {
        if (closed) {
            throw new IllegalStateException("cursor is closed");
        }
        if (!started) {
            started = true;
            advanceChanges();
            advanceBelow();
        }
    }

    /// Stands on the first row that is not hidden, from where both cursors are.
    private boolean chooseRow() {
        onChange = false;
        boolean afterDeletion = false;
        while (changedKey != null) {
            int order = belowKey == null ? -1 : compare(changedKey, belowKey);
            if (order > 0) {
                break;
            }
            if (order == 0) {
                advanceBelow();
            }
            if (!changes.isDeletion()) {
                onChange = true;
                onBelow = false;
                return true;
            }
            if (afterDeletion && changes.skipDeletions()) {
                moveBelowPast(changes.key());
            }
            afterDeletion = true;
            advanceChanges();
        }
        onBelow = belowKey != null;
        return onBelow;
    }

    private void moveBelowPast(Bytes key) {
        if (belowKey != null && compare(belowKey, key) <= 0) {
            boolean found = reverse ? below.seekBelow(key) : below.seek(key.successor());
            belowKey = found ? below.key() : null;
        }
    }

    private int compare(Bytes one, Bytes other) {
        return reverse ? other.compareTo(one) : one.compareTo(other);
    }

    private void advanceChanges() {
        changedKey = changes.next() ? changes.key() : null;
    }

    private void advanceBelow() {
        belowKey = below.next() ? below.key() : null;
    }

    @Override
    public Bytes key() {
        Bytes key = onBelow ? belowKey : onChange ? changedKey : null;
        return Objects.requireNonNull(key, "the cursor has no current row");
    }

    @Override
    public ByteBuffer value() {
        if (onBelow) {
            return below.value();
        }
        return Objects.requireNonNull(changes.value(), "the cursor has no current row");
    }

    @Override
    public void close() {
        closed = true;
        below.close();
    }
}
