package io.leme.store.mvcc.range;

import io.leme.store.base.ArrayOutput;
import io.leme.store.base.Bytes;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.IndexedBatch;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Counts the keys of the key space while they are created and deleted, and makes a [KeyHistogram]
/// of the counts. Used by the apply thread only.
///
/// Each row in [Table#META] holds the number of keys of one bucket, under `keys/` and the first key
/// of the bucket. It is written in the same batch as the keys that it counts. A bucket with more
/// than [#MAX_KEYS] keys is split in the middle. A bucket with less than an eighth of that joins
/// the one below it, if both are small. The borders of the buckets depend on when a member began to
/// count, and no reply depends on them.
public final class KeyCounter {
    private static final int MAX_KEYS = 2048;

    private static final Bytes PREFIX = Bytes.utf8("keys/");

    private final int maxKeys;
    private Bytes[] firstKeys;
    private BucketCounts counts;

    private final Set<Bytes> changed = new HashSet<>();
    private final RangeSizes sizes = new RangeSizes();

    private final SpaceCounter spaces;

    private KeyCounter(Reader rows, int maxKeys, List<Bytes> firstKeys, List<Integer> counts) {
        this.spaces = new SpaceCounter(rows);
        this.maxKeys = maxKeys;
        this.firstKeys = array(firstKeys);
        this.counts = BucketCounts.of(counts.stream().mapToInt(Integer::intValue).toArray());
    }

    /// Reads the counts from `rows`. If there are none, counts all keys once.
    public static KeyCounter of(Reader rows) {
        return of(rows, MAX_KEYS);
    }

    static KeyCounter of(Reader rows, int maxKeys) {
        List<Bytes> firstKeys = new ArrayList<>();
        List<Integer> counts = new ArrayList<>();
        rows.forEachMeta(
                PREFIX,
                (key, row) -> {
                    firstKeys.add(key.rest());
                    counts.add((int) row.varint());
                });
        return firstKeys.isEmpty()
                ? counted(rows, maxKeys)
                : new KeyCounter(rows, maxKeys, firstKeys, counts);
    }

    private static KeyCounter counted(Reader rows, int maxKeys) {
        List<Bytes> firstKeys = new ArrayList<>(List.of(Bytes.EMPTY));
        List<Integer> counts = new ArrayList<>();
        int count = 0;
        try (Cursor live = rows.cursor(Table.LIVE, Bytes.EMPTY, null)) {
            while (live.next()) {
                if (count == maxKeys / 2) {
                    counts.add(count);
                    firstKeys.add(live.key());
                    count = 0;
                }
                count++;
            }
        }
        counts.add(count);
        KeyCounter counter = new KeyCounter(rows, maxKeys, firstKeys, counts);
        counter.changed.addAll(firstKeys);
        return counter;
    }

    /// A histogram of the current counts.
    public KeyHistogram histogram() {
        return new KeyHistogram(firstKeys, counts.copy());
    }

    /// The sizes of the same keys, which are kept in memory only.
    public RangeSizes sizes() {
        return sizes;
    }

    /// The counts of the key spaces among the same keys.
    public SpaceCounter spaces() {
        return spaces;
    }

    public void created(Bytes key) {
        add(key, 1);
    }

    public void deleted(Bytes key) {
        add(key, -1);
    }

    private void add(Bytes key, int difference) {
        int bucket = KeyHistogram.bucketOf(firstKeys, key);
        counts.add(bucket, difference);
        changed.add(firstKeys[bucket]);
    }

    /// Splits and joins the buckets whose counts have changed, and writes their counts to `rows`,
    /// which hold the keys too. Must be called at the end of each log entry.
    public void writeCounts(IndexedBatch rows) {
        for (Bytes first : changed) {
            int bucket = Arrays.binarySearch(firstKeys, first);
            if (counts.get(bucket) > maxKeys) {
                split(bucket, rows);
            } else if (bucket > 0
                    && counts.get(bucket) < maxKeys / 8
                    && counts.get(bucket) + counts.get(bucket - 1) <= maxKeys / 2) {
                join(bucket, rows);
            } else {
                write(bucket, rows);
            }
        }
        changed.clear();
        spaces.writeCounts(rows);
    }

    private void split(int bucket, IndexedBatch rows) {
        int lower = counts.get(bucket) / 2;
        Bytes middle = keyAt(lower, firstKeys[bucket], rows);
        int upper = counts.get(bucket) - lower;
        firstKeys = inserted(firstKeys, bucket + 1, middle);
        counts = counts.replaced(bucket, bucket + 1, lower, upper);
        write(bucket, rows);
        write(bucket + 1, rows);
    }

    private void join(int bucket, IndexedBatch rows) {
        rows.delete(Table.META, rowKey(firstKeys[bucket]));
        int joined = counts.get(bucket) + counts.get(bucket - 1);
        firstKeys = removed(firstKeys, bucket);
        counts = counts.replaced(bucket - 1, bucket + 1, joined);
        write(bucket - 1, rows);
    }

    private void write(int bucket, IndexedBatch rows) {
        var row = new ArrayOutput(4);
        row.varint(counts.get(bucket));
        rows.put(Table.META, rowKey(firstKeys[bucket]), row.toBytes());
    }

    private static Bytes keyAt(int index, Bytes from, Reader rows) {
        try (Cursor live = rows.cursor(Table.LIVE, from, null)) {
            for (int i = 0; i <= index; i++) {
                if (!live.next()) {
                    throw new IllegalStateException(
                            "fewer keys from %s on than were counted".formatted(from));
                }
            }
            return live.key();
        }
    }

    private static Bytes rowKey(Bytes first) {
        var key = new ArrayOutput(PREFIX.length() + first.length());
        key.raw(PREFIX);
        key.raw(first);
        return key.toBytes();
    }

    private static Bytes[] inserted(Bytes[] array, int index, Bytes added) {
        List<Bytes> list = new ArrayList<>(Arrays.asList(array));
        list.add(index, added);
        return array(list);
    }

    private static Bytes[] removed(Bytes[] array, int index) {
        List<Bytes> list = new ArrayList<>(Arrays.asList(array));
        list.remove(index);
        return array(list);
    }

    private static Bytes[] array(List<Bytes> list) {
        return list.toArray(new Bytes[0]);
    }
}
