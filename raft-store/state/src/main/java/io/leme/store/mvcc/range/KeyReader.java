package io.leme.store.mvcc.range;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.KeyVersion;
import io.leme.store.mvcc.cache.LatestVersionCache;
import io.leme.store.mvcc.revision.EventRow;
import io.leme.store.mvcc.revision.KeySink;
import io.leme.store.mvcc.revision.LifetimeRow;
import io.leme.store.mvcc.revision.PastKey;
import io.leme.store.mvcc.revision.PastRow;
import io.leme.store.mvcc.revision.StoredVersion;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.nio.ByteBuffer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Reads versions of keys from the tables, at the latest and at older revisions.
public final class KeyReader {
    private final Reader rows;
    private final @Nullable LatestVersionCache cache;
    private final Supplier<KeyHistogram> histogram;

    public KeyReader(Reader rows) {
        this(rows, KeyHistogram.NONE);
    }

    /// @param histogram the counts of the keys in `rows`
    public KeyReader(Reader rows, KeyHistogram histogram) {
        this.rows = rows;
        this.cache = null;
        this.histogram = () -> histogram;
    }

    /// A reader of rows that change meanwhile.
    ///
    /// @param cache asked first for the latest versions, and filled with those that were read
    public KeyReader(Reader rows, LatestVersionCache cache, KeyCounter counter) {
        this.rows = rows;
        this.cache = cache;
        this.histogram = counter::histogram;
    }

    public boolean exists(Bytes key) {
        return latest(key) != null;
    }

    public @Nullable StoredVersion latest(Bytes key) {
        if (cache != null) {
            return cache.get(key, rows);
        }
        Bytes row = rows.get(Table.LIVE, key);
        return row == null ? null : StoredVersion.of(row, rows);
    }

    /// The version that was overwritten or deleted at revision `supersededAt`, or null.
    public @Nullable StoredVersion superseded(Bytes key, long supersededAt) {
        Bytes row = rows.get(Table.PAST, new PastKey(key, supersededAt).toRow());
        return row == null ? null : PastRow.version(row.toBuffer(), rows);
    }

    /// The version of `key` that is visible at `revision`, or null.
    public @Nullable StoredVersion at(Bytes key, long revision) {
        StoredVersion latest = latest(key);
        if (latest != null && latest.mod() <= revision) {
            return latest;
        }

        Bytes from = new PastKey(key, revision + 1).toRow();
        Bytes until = PastKey.firstOf(key.successor());
        try (Cursor past = rows.cursor(Table.PAST, from, until)) {
            if (past.next() && PastRow.modOf(past.value()) <= revision) {
                return PastRow.versionAt(past, rows);
            }
            return null;
        }
    }

    /// The last event of a revision, or null if none is stored. It reads no other event.
    public @Nullable KeyVersion lastEventOf(long revision) {
        try (Cursor events =
                rows.reverseCursor(
                        Table.REVISIONS,
                        EventRow.firstOf(revision),
                        EventRow.firstOf(revision + 1))) {
            if (!events.next()) {
                return null;
            }
            ByteBuffer row = events.value();
            StoredVersion version = EventRow.version(events.key(), row, rows);
            return new KeyVersion(
                    version.toKeyValue(EventRow.keyOf(row)), version.sub(), EventRow.isDelete(row));
        }
    }

    KeyHistogram histogram() {
        return histogram.get();
    }

    /// The rows of the events above revision `after`, up to and including `last`.
    Cursor events(long after, long last) {
        return rows.cursor(
                Table.REVISIONS, EventRow.firstOf(after + 1), EventRow.firstOf(last + 1));
    }

    /// The current number of keys in `range`.
    long count(KeyInterval range) {
        return histogram.get().count(range, rows);
    }

    /// The latest versions of the keys in `range`. The caller closes the cursor.
    public KeyCursor latest(KeyInterval range) {
        return new LatestCursor(live(range), rows);
    }

    /// Returns the latest versions of the keys with `from <= key < until`.
    KeyCursor latest(Bytes from, @Nullable Bytes until) {
        return new LatestCursor(rows.cursor(Table.LIVE, from, until), rows);
    }

    /// Passes the latest versions of the keys in `range` to `sink`, and adds only the first
    /// `cachedKeys` of them, at least one, to the block cache.
    void scanLatest(KeyInterval range, int cachedKeys, KeySink sink) {
        Bytes from;
        try (KeyCursor first = latest(range)) {
            for (int i = 0; i < cachedKeys; i++) {
                if (!first.next()) {
                    return;
                }
                first.passTo(sink);
            }
            from = first.key().successor();
        }
        Bytes until = range.upperBound().orElse(null);
        try (var rest = new LatestCursor(rows.scan(Table.LIVE, from, until), rows)) {
            while (rest.next()) {
                rest.passTo(sink);
            }
        }
    }

    /// The versions of the keys in `range` that are visible at `revision`. The caller closes the
    /// cursor.
    public KeyCursor at(KeyInterval range, long revision) {
        Bytes pastUntil = range.upperBound().map(PastKey::firstOf).orElse(null);
        Cursor live = live(range);
        Cursor past = rows.cursor(Table.PAST, PastKey.firstOf(range.from()), pastUntil);
        return new RevisionCursor(live, past, rows, revision);
    }

    /// The same, from the lifetimes of keys where the state has them.
    ///
    /// @param current the latest revision
    /// @param pages null if nothing is kept for further pages
    KeyCursor at(KeyInterval range, long revision, long current, @Nullable RecentPages pages) {
        if (revision == current) {
            return latest(range);
        }
        // A reader of rows that change meanwhile does not see the lifetimes of its own batch.
        return cache == null && LifetimeRow.areCompleteAfter(revision, rows)
                ? new LifetimeCursor(rows, range, revision, current, pages, false)
                : at(range, revision);
    }

    /// Returns the keys of `range` at `revision` in descending order, or null if the state lacks
    /// the lifetime rows for that revision. The rows must be those of a snapshot.
    @Nullable KeyCursor descending(KeyInterval range, long revision, long current) {
        if (revision == current) {
            Bytes until = range.upperBound().orElse(null);
            return new LatestCursor(rows.reverseCursor(Table.LIVE, range.from(), until), rows);
        }
        return LifetimeRow.areCompleteAfter(revision, rows)
                ? new LifetimeCursor(rows, range, revision, current, null, true)
                : null;
    }

    private Cursor live(KeyInterval range) {
        return rows.cursor(Table.LIVE, range.from(), range.upperBound().orElse(null));
    }

    /// Iterates over the latest versions of keys, which are one row of `live` each.
    private record LatestCursor(Cursor live, Reader rows) implements KeyCursor {
        @Override
        public boolean next() {
            return live.next();
        }

        @Override
        public Bytes key() {
            return live.key();
        }

        @Override
        public StoredVersion version() {
            return StoredVersion.of(live.value(), rows);
        }

        @Override
        public void passTo(KeySink sink) {
            StoredVersion.passTo(live.key(), live.value(), rows, sink);
        }

        @Override
        public void close() {
            live.close();
        }
    }
}
