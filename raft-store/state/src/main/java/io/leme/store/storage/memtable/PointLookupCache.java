package io.leme.store.storage.memtable;

import io.leme.store.base.Bytes;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/// Caches rows of one table that were read from the engine, because each lookup there takes several
/// microseconds, even if the row is in memory.
///
/// The engine's states are numbered by *generations*. The next one begins when a memtable is
/// written to the engine; [#changed] must be called for each of its rows before that. A cached row
/// is valid in another generation if it did not change in between. Keys with the same hash share
/// the record of their last change, so a change of one of them may cause a needless lookup of
/// another.
///
/// Threads: any, without locks.
final class PointLookupCache {
    /// Larger rows are not cached, because only the number of rows is bounded.
    private static final int MAX_ROW_BYTES = 2048;

    private static final int SLOTS_PER_BUCKET = 4;
    private static final int MAX_SLOTS = 1 << 20;
    private static final int CHANGES_PER_SLOT = 4;

    private final AtomicReferenceArray<@Nullable Entry> slots;

    /// The generation in which a row was last changed, by the hash of its key.
    private final AtomicLongArray lastChanges;

    /// A row that was read in `generation`; null if there was no such row.
    record Entry(Bytes key, @Nullable Bytes row, long generation) {}

    /// @param maxBytes the maximum size of all cached rows
    PointLookupCache(long maxBytes) {
        long maxSlots = Math.clamp(maxBytes / MAX_ROW_BYTES, SLOTS_PER_BUCKET, MAX_SLOTS);
        int count = (int) Long.highestOneBit(maxSlots);
        slots = new AtomicReferenceArray<>(count);
        lastChanges = new AtomicLongArray(count * CHANGES_PER_SLOT);
    }

    /// The row of `key` in `generation`, or null if it is not cached.
    @Nullable Entry get(Bytes key, long generation) {
        int hash = hash(key);
        int first = bucketOf(hash);
        for (int slot = first; slot < first + SLOTS_PER_BUCKET; slot++) {
            Entry entry = slots.get(slot);
            if (entry != null && entry.key.equals(key)) {
                // Must be read after the entry: when a row was read in a later generation, all
                // changes up to that generation were already recorded.
                long lastChange = lastChanges.get(changeIndexOf(hash));
                return lastChange <= Math.min(entry.generation, generation) ? entry : null;
            }
        }
        return null;
    }

    /// Adds an entry, and may evict another one.
    void add(Entry entry) {
        int bytes = entry.key.length() + (entry.row == null ? 0 : entry.row.length());
        if (bytes <= MAX_ROW_BYTES) {
            slots.set(slotFor(entry.key), entry);
        }
    }

    private int slotFor(Bytes key) {
        int first = bucketOf(hash(key));
        int target = first + ThreadLocalRandom.current().nextInt(SLOTS_PER_BUCKET);
        for (int slot = first; slot < first + SLOTS_PER_BUCKET; slot++) {
            Entry entry = slots.get(slot);
            if (entry == null) {
                target = slot;
            } else if (entry.key.equals(key)) {
                return slot;
            }
        }
        return target;
    }

    /// Records that the row of `key` changes with `generation`, which no reader uses yet.
    void changed(Bytes key, long generation) {
        lastChanges.setRelease(changeIndexOf(hash(key)), generation);
    }

    /// As [#changed], for all keys.
    void allChanged(long generation) {
        for (int i = 0; i < lastChanges.length(); i++) {
            lastChanges.setRelease(i, generation);
        }
    }

    private int changeIndexOf(int hash) {
        return hash & lastChanges.length() - 1;
    }

    private int bucketOf(int hash) {
        return hash & slots.length() - SLOTS_PER_BUCKET;
    }

    private static int hash(Bytes key) {
        return (int) (key.longHash() >>> Integer.SIZE);
    }
}
