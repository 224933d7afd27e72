package io.leme.store.mvcc.range;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The numbers of keys in consecutive buckets of the key space, at one revision. It makes counting
/// a range cheap: whole buckets are summed, and only the two buckets at the ends of the range are
/// scanned. Immutable; [KeyCounter] makes the next one.
///
/// A bucket reaches from its first key to the first key of the next one. The first bucket begins at
/// the empty key, so every key belongs to exactly one bucket.
public final class KeyHistogram {
    /// A single bucket, so that every count scans the range.
    static final KeyHistogram NONE =
            new KeyHistogram(new Bytes[] {Bytes.EMPTY}, BucketCounts.of(0));

    private final Bytes[] firstKeys;
    private final BucketCounts counts;

    /// Takes ownership of both arguments, which have the same length. `firstKeys` is ascending and
    /// begins with the empty key.
    KeyHistogram(Bytes[] firstKeys, BucketCounts counts) {
        this.firstKeys = firstKeys;
        this.counts = counts;
    }

    /// Counts the keys of `range` in `rows`, which must be of the same revision as this histogram.
    long count(KeyInterval range, Reader rows) {
        if (range.isEmpty()) {
            return 0;
        }
        Bytes until = range.upperBound().orElse(null);
        int head = bucketOf(firstKeys, range.from());
        int tail = until == null ? firstKeys.length : bucketOf(firstKeys, until);
        if (head == tail) {
            return scan(range.from(), until, rows);
        }

        long count = scan(range.from(), firstKey(head + 1), rows);
        for (int i = head + 1; i < tail; i++) {
            count += counts.get(i);
        }
        return tail == firstKeys.length ? count : count + scan(firstKeys[tail], until, rows);
    }

    /// The first key of a bucket; null above the last one.
    private @Nullable Bytes firstKey(int bucket) {
        return bucket < firstKeys.length ? firstKeys[bucket] : null;
    }

    private static long scan(Bytes from, @Nullable Bytes until, Reader rows) {
        if (until != null && from.compareTo(until) >= 0) {
            return 0;
        }
        long count = 0;
        try (Cursor live = rows.cursor(Table.LIVE, from, until)) {
            while (live.next()) {
                count++;
            }
        }
        return count;
    }

    /// Whether a range touches two buckets at most.
    public boolean isNarrow(KeyInterval range) {
        int tail =
                range.upperBound()
                        .map(until -> bucketOf(firstKeys, until))
                        .orElse(firstKeys.length - 1);
        return tail - bucketOf(firstKeys, range.from()) <= 1;
    }

    /// The index of the bucket that contains `key`.
    static int bucketOf(Bytes[] firstKeys, Bytes key) {
        int found = Arrays.binarySearch(firstKeys, key);
        return found >= 0 ? found : -found - 2;
    }
}
