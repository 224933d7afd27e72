package io.leme.store.mvcc.range;

import io.leme.store.base.Bytes;
import io.leme.store.command.SpaceAmounts;
import io.leme.store.mvcc.revision.StoredVersion;
import io.leme.store.storage.IndexedBatch;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Keeps a [SpaceCount] for each key space that a command has named, through all changes of keys,
/// whoever makes them. Spaces may overlap. Used by the apply thread only.
///
/// A space may have keys when it is first named, as after an upgrade or an import. Each entry that
/// names it then counts some more of them, so that apply never stalls. How far that has come
/// decides about writes, so it depends only on the log.
public final class SpaceCounter {
    /// For all spaces together.
    private static final int COUNTED_KEYS_PER_ENTRY = 1024;

    /// Bounds the heap. Further counts are read from their rows.
    private static final int MAX_CACHED = 1 << 16;

    private final Map<Bytes, SpaceCount> cache = new HashMap<>();

    /// The counts whose rows are yet to be written.
    private final Map<Bytes, SpaceCount> changed = new HashMap<>();

    private boolean cachesAll = true;
    private int longestPrefixBytes;
    private int countedKeys;

    SpaceCounter(Reader rows) {
        rows.forEachMeta(SpaceCount.ROWS, (key, row) -> keep(key.rest(), SpaceCount.of(row)));
    }

    private void keep(Bytes prefix, SpaceCount count) {
        longestPrefixBytes = Math.max(longestPrefixBytes, prefix.length());
        if (cache.replace(prefix, count) != null) {
            return;
        }
        if (cache.size() < MAX_CACHED) {
            // A copy, because the prefix may be a part of a whole log entry.
            cache.put(Bytes.wrap(prefix.toArray()), count);
        } else {
            cachesAll = false;
        }
    }

    private @Nullable SpaceCount find(Bytes prefix, Reader rows) {
        SpaceCount count = changed.getOrDefault(prefix, cache.get(prefix));
        return count != null || cachesAll ? count : SpaceCount.stored(prefix, rows);
    }

    /// What a space holds, or the part of that which has been counted so far.
    public SpaceAmounts used(Bytes prefix, Reader rows) {
        SpaceCount count =
                Objects.requireNonNullElseGet(find(prefix, rows), () -> SpaceCount.begin(prefix));
        if (!count.isComplete()) {
            count = count.continued(prefix, rows, () -> countedKeys++ < COUNTED_KEYS_PER_ENTRY);
            changed.put(prefix, count);
            longestPrefixBytes = Math.max(longestPrefixBytes, prefix.length());
        }
        return count.used();
    }

    /// Has to be called for each put and deletion. A version is null if the key does not exist.
    public void changed(
            Bytes key, @Nullable StoredVersion old, @Nullable StoredVersion next, Reader rows) {
        for (int at = Math.min(longestPrefixBytes, key.length()); at > 0; at--) {
            if (SpaceCount.hasFolderAt(key, at)) {
                Bytes prefix = Bytes.slice(key.unsafeArray(), 0, at);
                SpaceCount before = find(prefix, rows);
                SpaceCount after = before == null ? null : before.after(prefix, key, old, next);
                if (after != null && !after.equals(before)) {
                    changed.put(prefix, after);
                }
            }
        }
    }

    /// Forgets the empty spaces. That waits for a compaction, because a space with one lock is
    /// empty after each use, and each scan would pass all keys that it has deleted.
    public void dropEmpty(IndexedBatch rows) {
        write(rows);
        List<Bytes> empty = new ArrayList<>();
        rows.forEachMeta(
                SpaceCount.ROWS,
                (key, row) -> {
                    if (SpaceCount.of(row).used().equals(SpaceAmounts.NONE)) {
                        empty.add(key.rest());
                    }
                });
        for (Bytes prefix : empty) {
            cache.remove(prefix);
            rows.delete(Table.META, SpaceCount.rowKey(prefix));
        }
    }

    /// Has to be called at the end of each log entry.
    void writeCounts(IndexedBatch rows) {
        write(rows);
        countedKeys = 0;
    }

    private void write(IndexedBatch rows) {
        changed.forEach((prefix, count) -> {
            rows.put(Table.META, SpaceCount.rowKey(prefix), count.toRow());
            keep(prefix, count);
        });
        changed.clear();
    }
}
