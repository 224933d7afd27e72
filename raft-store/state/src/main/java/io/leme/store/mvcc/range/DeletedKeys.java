package io.leme.store.mvcc.range;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.mvcc.revision.LifetimeRow;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/// Iterates in key order over the keys of a range that existed at a revision and were deleted
/// since. It merges the buckets of [LifetimeRow], and also stops at some keys that did not exist
/// then, so that a page of a long range does not pass all their rows up to its end.
final class DeletedKeys implements AutoCloseable {
    /// So many rows in a row are passed without decoding their keys.
    private static final int MAX_SKIPPED = 64;

    private final long revision;
    private final List<Cursor> opened = new ArrayList<>();
    private final PriorityQueue<Head> heads = new PriorityQueue<>(Comparator.comparing(Head::key));

    /// The row at which a bucket stands.
    private record Head(Cursor bucket, Bytes key, boolean existed) {}

    DeletedKeys(long revision) {
        this.revision = revision;
    }

    /// Goes to the first key. The caller closes this also after a failure.
    void open(Reader rows, KeyInterval range, long current) {
        for (LifetimeRow.Bucket bucket : LifetimeRow.bucketsAt(revision, current)) {
            Bytes until =
                    range.upperBound()
                            .map(bucket::firstOf)
                            .orElseGet(() -> bucket.next().firstOf(Bytes.EMPTY));
            Cursor cursor = rows.cursor(Table.META, bucket.firstOf(range.from()), until);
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
