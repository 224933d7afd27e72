package io.leme.store.mvcc.range;

import io.leme.store.base.ByteInput;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.mvcc.revision.KeySink;
import io.leme.store.mvcc.revision.LifetimeRow;
import io.leme.store.mvcc.revision.PastKey;
import io.leme.store.mvcc.revision.PastRow;
import io.leme.store.mvcc.revision.StoredVersion;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/// Iterates over the keys that are visible at an older revision, at a cost that does not grow with
/// the history. They are the keys of `live` that were created by then, and the [DeletedKeys]. A
/// version that was superseded since is read only when it is asked for, so a count reads none. It
/// comes from the [EventIndex], or else takes one seek in `past`.
final class LifetimeCursor implements KeyCursor {
    /// The cursor builds an index when `excess` reaches this value, because an index helps only if
    /// most keys have changed since the revision.
    private static final int EXCESS_FOR_INDEX = 32;

    private final Reader rows;
    private final KeyInterval range;
    private final long revision;
    private final long current;
    private final boolean reverse;
    private final Comparator<Bytes> order;
    private final Cursor live;
    private final DeletedKeys deleted;
    private final @Nullable RecentPages pages;
    private @Nullable EventIndex index;

    /// Of the keys read so far, the number that have changed since the revision minus the number
    /// that have not.
    private long excess;

    /// Opened for the first seek.
    private @Nullable Cursor past;

    /// The keys at which `live` and `past` stand.
    private @Nullable Bytes liveKey;

    private @Nullable Bytes pastKey;
    private Source source = Source.NOT_STARTED;

    private enum Source {
        NOT_STARTED,
        LIVE,
        DELETED,
        ENDED
    }

    /// @param rows must have all [LifetimeRow]s after `revision`
    /// @param current the revision of `rows`
    /// @param pages null to use no index
    /// @param reverse whether the keys come from the last to the first
    LifetimeCursor(
            Reader rows,
            KeyInterval range,
            long revision,
            long current,
            @Nullable RecentPages pages,
            boolean reverse) {
        this.reverse = reverse;
        this.order = reverse ? Comparator.reverseOrder() : Comparator.naturalOrder();
        this.rows = rows;
        this.range = range;
        this.revision = revision;
        this.current = current;
        this.pages = pages;
        this.index = pages == null ? null : pages.index(range, revision);
        this.deleted = new DeletedKeys();
        this.live = cursor(Table.LIVE, range.from(), range.upperBound().orElse(null));
    }

    private Cursor cursor(Table table, Bytes from, @Nullable Bytes until) {
        return reverse ? rows.reverseCursor(table, from, until) : rows.cursor(table, from, until);
    }

    @Override
    public boolean next() {
        do {
            advance();
            Bytes deletedKey = deleted.key();
            if (liveKey != null && (deletedKey == null || order.compare(liveKey, deletedKey) < 0)) {
                source = Source.LIVE;
            } else {
                source = deletedKey == null ? Source.ENDED : Source.DELETED;
            }
        } while (source != Source.ENDED && !existed());
        return source != Source.ENDED;
    }

    private void advance() {
        switch (source) {
            case NOT_STARTED -> {
                deleted.open();
                advanceLive();
            }
            case LIVE -> advanceLive();
            case DELETED -> deleted.advance();
            case ENDED -> {}
        }
    }

    private void advanceLive() {
        liveKey = live.next() ? live.key() : null;
    }

    private boolean existed() {
        if (source == Source.DELETED) {
            return deleted.existed();
        }
        ByteInput header = StoredVersion.header(live.value());
        header.varint(); // the mod revision
        header.varint(); // the sub revision
        return header.varint() <= revision;
    }

    @Override
    public Bytes key() {
        return Objects.requireNonNull(
                source == Source.LIVE ? liveKey : deleted.key(), "the cursor has no current key");
    }

    @Override
    public StoredVersion version() {
        return isUnchanged() ? StoredVersion.of(unchanged(), rows) : superseded();
    }

    @Override
    public void passTo(KeySink sink) {
        if (isUnchanged()) {
            StoredVersion.passTo(key(), unchanged(), rows, sink);
        } else {
            sink.take(key(), superseded());
        }
    }

    private boolean isUnchanged() {
        return source == Source.LIVE && StoredVersion.modOf(live.value()) <= revision;
    }

    private ByteBuffer unchanged() {
        excess--;
        return live.value();
    }

    private StoredVersion superseded() {
        if (++excess >= EXCESS_FOR_INDEX && index == null && pages != null) {
            index = pages.buildIndex(range, revision, rows);
        }
        StoredVersion indexed = index == null ? null : index.find(key(), rows);
        return indexed == null ? seekInPast() : indexed;
    }

    private StoredVersion seekInPast() {
        Bytes key = key();
        Bytes target = new PastKey(key, revision + 1).toRow();
        if (reverse && past != null) {
            // A cursor seeks only forwards.
            past.close();
            past = null;
        }
        boolean found;
        if (past == null) {
            past =
                    rows.cursor(
                            Table.PAST,
                            target,
                            range.upperBound().map(PastKey::firstOf).orElse(null));
            found = past.next();
        } else {
            found = Objects.equals(key, pastKey) || past.seek(target);
        }
        if (!found || past.key().compareTo(new PastKey(key, current).toRow()) > 0) {
            throw new IllegalStateException(
                    "the version of %s at revision %d is gone".formatted(key, revision));
        }
        pastKey = key;
        return PastRow.version(past.value(), rows);
    }

    @Override
    public void close() {
        live.close();
        deleted.close();
        if (past != null) {
            past.close();
        }
    }

    /// Iterates in key order over the keys of a range that existed at a revision and were deleted
    /// since. It merges the buckets of [LifetimeRow], and also stops at some keys that did not
    /// exist then, so that a page of a long range does not pass all their rows up to its end.
    private final class DeletedKeys implements AutoCloseable {
        /// So many rows in a row are passed without decoding their keys.
        private static final int MAX_SKIPPED = 64;

        private final List<Cursor> opened = new ArrayList<>();
        private final PriorityQueue<Head> heads =
                new PriorityQueue<>(Comparator.comparing(Head::key, order));

        /// The row at which a bucket stands.
        private record Head(Cursor bucket, Bytes key, boolean existed) {}

        /// Goes to the first key. The caller closes this also after a failure.
        void open() {
            for (LifetimeRow.Bucket bucket : LifetimeRow.bucketsAt(revision, current)) {
                Bytes until =
                        range.upperBound()
                                .map(bucket::firstOf)
                                .orElseGet(() -> bucket.next().firstOf(Bytes.EMPTY));
                Cursor cursor = cursor(Table.META, bucket.firstOf(range.from()), until);
                opened.add(cursor);
                advance(cursor);
            }
        }

        /// Null at the end.
        @Nullable Bytes key() {
            Head head = heads.peek();
            return head == null ? null : head.key;
        }

        /// Whether the current key existed at the revision.
        boolean existed() {
            return heads.element().existed;
        }

        void advance() {
            advance(heads.remove().bucket);
        }

        private void advance(Cursor bucket) {
            for (int skipped = 0; bucket.next(); skipped++) {
                Bytes row = bucket.key();
                boolean existed =
                        LifetimeRow.deletedAt(row) > revision
                                && LifetimeRow.createdAt(bucket.value()) <= revision;
                if (existed || skipped == MAX_SKIPPED) {
                    heads.add(new Head(bucket, LifetimeRow.keyOf(row), existed));
                    return;
                }
            }
        }

        @Override
        public void close() {
            opened.forEach(Cursor::close);
        }
    }
}
