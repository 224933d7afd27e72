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

    /// Consecutive whole buckets, and the number of their keys.
    record Buckets(KeyInterval range, long keys) {}

    /// The whole buckets in `range` above its first key; null if there are none.
    @Nullable Buckets within(KeyInterval range) {
        // The lowest key can't be the end of an interval, where it stands for an open end.
        Bytes from = range.from().isEmpty() ? KeyInterval.OPEN_END : range.from();
        int first = bucketOf(firstKeys, from) + 1;
        int end =
                range.upperBound()
                        .map(until -> bucketOf(firstKeys, until))
                        .orElse(firstKeys.length);
        if (first >= end) {
            return null;
        }
        long keys = 0;
        for (int i = first; i < end; i++) {
            keys += counts.get(i);
        }
        Bytes until = end < firstKeys.length ? firstKeys[end] : KeyInterval.OPEN_END;
        return new Buckets(new KeyInterval(firstKeys[first], until), keys);
    }

    /// Counts the keys of `range` in `rows`, which must be of the same revision as this histogram.
    long count(KeyInterval range, Reader rows) {
        Buckets whole = within(range);
        if (whole == null) {
            return scan(range, rows);
        }
        KeyInterval inner = whole.range;
        long keys = scan(new KeyInterval(range.from(), inner.from()), rows) + whole.keys;
        return inner.isOpenEnded()
                ? keys
                : keys + scan(new KeyInterval(inner.end(), range.end()), rows);
    }

    private static long scan(KeyInterval range, Reader rows) {
        if (range.isEmpty()) {
            return 0;
        }
        long count = 0;
        try (Cursor live = rows.cursor(Table.LIVE, range.from(), range.upperBound().orElse(null))) {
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
