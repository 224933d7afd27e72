package io.leme.store.mvcc.revision;

import io.leme.store.base.ArrayOutput;
import io.leme.store.base.ByteInput;
import io.leme.store.base.Bytes;
import io.leme.store.storage.IndexedBatch;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// The rows in [Table#META] that say when deleted keys have existed, from format 3 on. Each
/// deletion with a stamp writes one. They let a range at an old revision find its keys without
/// passing all keys that were deleted before or created after it.
///
/// A *lifetime* reaches from the revision that created a key to the one that deleted it. Its
/// *level* is the lowest whose span, 1,024 × 4^level revisions, is at least that long. Its *bucket*
/// is the revision of the deletion divided by that span. So the lifetimes that contain a revision
/// are in two buckets of each level, which hold at most eight times as many rows as there were
/// keys, or the deletions of 2,048 revisions.
///
/// Key: `ended/`, the level (an octet), the bucket (8 bytes), and the [PastKey] of the deletion.
/// Value: the create revision in base 128.
public final class LifetimeRow {
    public static final Bytes FIRST = Bytes.utf8("ended/");

    /// The upper bound of all rows: "0" follows "/" in ASCII.
    public static final Bytes AFTER = Bytes.utf8("ended0");

    private static final int FIRST_SPAN_BITS = 10;

    /// Two buckets of this level hold all revisions.
    private static final int LAST_LEVEL = 26;

    private static final int BUCKET_BYTES = FIRST.length() + 1 + Long.BYTES;

    private LifetimeRow() {}

    /// The rows of one level with deletions in one span of revisions, which are in key order.
    public record Bucket(int level, long number) {
        public static Bucket of(int level, long revision) {
            return new Bucket(level, revision >> (FIRST_SPAN_BITS + 2 * level));
        }

        public static Bucket ofRow(Bytes rowKey) {
            var input = new ByteInput(rowKey);
            input.skip(FIRST.length());
            return new Bucket(input.octet(), input.fixed64());
        }

        public Bucket next() {
            return new Bucket(level, number + 1);
        }

        /// The lower bound of the rows of `key` and of all keys above it.
        public Bytes firstOf(Bytes key) {
            return row(PastKey.firstOf(key));
        }

        private Bytes row(Bytes pastKey) {
            var row = new ArrayOutput(BUCKET_BYTES + pastKey.length());
            row.raw(FIRST);
            row.octet(level);
            row.fixed64(number);
            row.raw(pastKey);
            return row.toBytes();
        }
    }

    public static void append(IndexedBatch rows, Bytes key, long createdAt, long deletedAt) {
        Bucket bucket = Bucket.of(levelOf(deletedAt - createdAt), deletedAt);
        var value = new ArrayOutput(Long.BYTES);
        value.varint(createdAt);
        rows.append(Table.META, bucket.row(new PastKey(key, deletedAt).toRow()), value.toBytes());
    }

    /// Whether `rows` have the lifetimes of all keys that were deleted after `revision`.
    public static boolean areCompleteAfter(long revision, Reader rows) {
        Bytes event = rows.get(Table.REVISIONS, EventRow.firstOf(revision + 1));
        return event != null && EventRow.stampOf(revision + 1, event.toBuffer()) != null;
    }

    /// The buckets that may have lifetimes which contain `revision`, in a state at `current`.
    public static List<Bucket> bucketsAt(long revision, long current) {
        List<Bucket> buckets = new ArrayList<>();
        for (int level = levelOf(current); level >= 0; level--) {
            Bucket first = Bucket.of(level, revision);
            buckets.add(first);
            if (!first.equals(Bucket.of(level, current))) {
                buckets.add(first.next());
            }
        }
        return buckets;
    }

    private static int levelOf(long revisions) {
        int bits = Long.SIZE - Long.numberOfLeadingZeros(revisions - 1);
        return Math.clamp(Math.ceilDiv(bits - FIRST_SPAN_BITS, 2), 0, LAST_LEVEL);
    }

    public static Bytes keyOf(Bytes rowKey) {
        var input = new ByteInput(rowKey);
        input.skip(BUCKET_BYTES);
        return PastKey.of(input.rest()).key();
    }

    public static long deletedAt(Bytes rowKey) {
        return PastKey.supersededAtOf(rowKey);
    }

    public static long createdAt(ByteBuffer row) {
        return new ByteInput(row.duplicate()).varint();
    }
}
