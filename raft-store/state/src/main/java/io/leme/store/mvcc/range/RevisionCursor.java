package io.leme.store.mvcc.range;

import io.leme.store.base.Bytes;
import io.leme.store.mvcc.revision.KeySink;
import io.leme.store.mvcc.revision.PastKey;
import io.leme.store.mvcc.revision.PastRow;
import io.leme.store.mvcc.revision.StoredVersion;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Reader;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Iterates over the keys that are visible at an older revision. Merges the rows of `live` that
/// have not changed since then with those of `past` that were superseded later. No key is in both.
///
/// It passes every key that has a row in `past`. Where [LifetimeCursor] can be used, that is
/// faster.
final class RevisionCursor implements KeyCursor {
    /// A seek costs about as much as this many steps.
    private static final int STEPS_BEFORE_SEEK = 8;

    private final Cursor live;
    private final Cursor past;
    private final Reader rows;
    private final long revision;

    /// The key at which each table stands; null at its end.
    private @Nullable Bytes liveKey;

    private @Nullable Bytes pastKey;
    private long supersededAt;
    private int stepsInKey;
    private boolean onLive;
    private boolean onPast;

    /// @param rows the rows that both cursors read; used to read the values that are not in their
    ///   rows
    RevisionCursor(Cursor live, Cursor past, Reader rows, long revision) {
        this.live = live;
        this.past = past;
        this.rows = rows;
        this.revision = revision;
        advanceLive();
        advancePast();
    }

    /// Neither table is read beyond the key that is found, because a page of a long range would
    /// otherwise pass all invisible rows up to its end.
    @Override
    public boolean next() {
        do {
            if (onLive) {
                advanceLive();
            }
            if (onPast) {
                advancePast();
            }
            onLive = liveKey != null && (pastKey == null || liveKey.compareTo(pastKey) < 0);
            onPast = !onLive && pastKey != null;
        } while (onLive ? !isLiveVisible() : onPast && !isPastVisible());
        return onLive || onPast;
    }

    private void advanceLive() {
        liveKey = live.next() ? live.key() : null;
    }

    private void advancePast() {
        if (stepsInKey < STEPS_BEFORE_SEEK ? past.next() : past.seek(afterInvisibleRows())) {
            PastKey row = PastKey.of(past.key());
            stepsInKey = Objects.equals(row.key(), pastKey) ? stepsInKey + 1 : 0;
            pastKey = row.key();
            supersededAt = row.supersededAt();
        } else {
            pastKey = null;
        }
    }

    /// Only the first row of a key that was superseded after the revision can be visible.
    private Bytes afterInvisibleRows() {
        Bytes key = Objects.requireNonNull(pastKey);
        return supersededAt <= revision
                ? new PastKey(key, revision + 1).toRow()
                : PastKey.firstOf(key.successor());
    }

    private boolean isLiveVisible() {
        return StoredVersion.modOf(live.value()) <= revision;
    }

    private boolean isPastVisible() {
        return supersededAt > revision && PastRow.modOf(past.value()) <= revision;
    }

    @Override
    public Bytes key() {
        return Objects.requireNonNull(onLive ? liveKey : pastKey, "the cursor has no current key");
    }

    @Override
    public StoredVersion version() {
        return onLive ? StoredVersion.of(live.value(), rows) : PastRow.versionAt(past, rows);
    }

    @Override
    public void passTo(KeySink sink) {
        if (onLive) {
            StoredVersion.passTo(key(), live.value(), rows, sink);
        } else {
            sink.take(key(), version());
        }
    }

    @Override
    public void close() {
        live.close();
        past.close();
    }
}
