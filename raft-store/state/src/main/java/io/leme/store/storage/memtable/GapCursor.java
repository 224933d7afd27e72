package io.leme.store.storage.memtable;

import io.leme.store.base.Bytes;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.SkipLimitException;
import io.leme.store.storage.Snapshot;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Iterates over the rows of the engine, and jumps over the gaps in a [GapCache]. When the engine
/// gives up a move because of its skip limit, a *search* without the limit finds the next row, and
/// with it a new gap.
final class GapCursor implements Cursor {
    /// After so many searches a cursor goes on without a limit, because a table may have more gaps
    /// than the cache holds, and a search costs more than the steps over a short one.
    static final int MAX_SEARCHES = 64;

    private final Snapshot engine;
    private final GapCache.View cache;
    private final RowRange range;
    private final ScanMode mode;
    private final Runnable onClose;

    /// Opened where the first move begins, and again after each search.
    private @Nullable Cursor rows;

    /// Whether a search has opened `rows`. Such a cursor is used for the current row only.
    private boolean searched;

    private int searches;
    private @Nullable RowRange nextGap;
    private @Nullable Bytes key;
    private boolean started;
    private boolean closed;

    /// @param engine must stay open until `onClose` runs
    GapCursor(
            Snapshot engine, GapCache.View cache, RowRange range, ScanMode mode, Runnable onClose) {
        this.engine = engine;
        this.cache = cache;
        this.range = range;
        this.mode = mode;
        this.onClose = onClose;
    }

    @Override
    public boolean next() {
        requireOpen();
        Bytes last = key;
        if (last == null) {
            return !started && moveInto(range);
        }
        if (searched || hasReachedGap(last)) {
            return moveInto(after(last));
        }
        try {
            return standOn(rows().next());
        } catch (SkipLimitException manyTombstones) {
            return search(after(last));
        }
    }

    private RowRange after(Bytes last) {
        return mode.after(range, RowRange.of(last));
    }

    private boolean hasReachedGap(Bytes last) {
        if (nextGap == null) {
            return false;
        }
        return mode == ScanMode.REVERSE
                ? nextGap.endsAbove(last) || Objects.equals(last, nextGap.until())
                : last.successor().compareTo(nextGap.from()) >= 0;
    }

    @Override
    public boolean seek(Bytes target) {
        return moveInto(range.intersection(new RowRange(target, null)));
    }

    @Override
    public boolean seekBelow(Bytes target) {
        return moveInto(range.intersection(new RowRange(Bytes.EMPTY, target)));
    }

    /// Moves to the first row of `remaining`.
    private boolean moveInto(RowRange remaining) {
        requireOpen();
        started = true;
        RowRange rest = skipGaps(remaining);
        if (rest.isEmpty()) {
            return standOn(false);
        }
        try {
            if (rows == null || searched) {
                searched = false;
                return standOn(reopen(rest, searches < MAX_SEARCHES).next());
            }
            return standOn(
                    mode == ScanMode.REVERSE
                            ? rows.seekBelow(Objects.requireNonNull(rest.until()))
                            : rows.seek(rest.from()));
        } catch (SkipLimitException manyTombstones) {
            return search(remaining);
        }
    }

    /// Returns `remaining` without the gaps with which it begins, and sets `nextGap`.
    private RowRange skipGaps(RowRange remaining) {
        RowRange rest = remaining;
        nextGap = cache.gaps().firstIn(rest, mode);
        while (nextGap != null && mode.before(rest, nextGap).isEmpty()) {
            rest = mode.after(rest, nextGap);
            nextGap = cache.gaps().firstIn(rest, mode);
        }
        return rest;
    }

    private boolean search(RowRange remaining) {
        searches++;
        searched = true;
        cache.learn(remaining, () -> findGap(remaining));
        return key != null;
    }

    /// Moves to the first row of `remaining`, and returns the part before it. Each part between two
    /// known gaps gets a cursor of its own, whose bounds keep the engine out of them.
    private RowRange findGap(RowRange remaining) {
        key = null;
        RowRange rest = skipGaps(remaining);
        while (!rest.isEmpty()) {
            RowRange part = nextGap == null ? rest : mode.before(rest, nextGap);
            if (standOn(reopen(part, false).next())) {
                return mode.before(remaining, RowRange.of(key()));
            }
            rest = skipGaps(mode.after(rest, part));
        }
        return remaining;
    }

    private Cursor reopen(RowRange part, boolean limited) {
        closeRows();
        rows = mode.open(limited ? engine.withSkipLimit() : engine, cache.table(), part);
        return rows;
    }

    private boolean standOn(boolean found) {
        key = found ? rows().key() : null;
        return found;
    }

    private Cursor rows() {
        return Objects.requireNonNull(rows, "the cursor has no current row");
    }

    @Override
    public Bytes key() {
        return Objects.requireNonNull(key, "the cursor has no current row");
    }

    @Override
    public ByteBuffer value() {
        return rows().value();
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("cursor is closed");
        }
    }

    private void closeRows() {
        if (rows != null) {
            rows.close();
        }
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            closeRows();
            onClose.run();
        }
    }
}
