package io.leme.store.mvcc.range;

import io.leme.store.base.Bytes;
import io.leme.store.command.SpaceAmounts;
import io.leme.store.mvcc.revision.StoredVersion;
import io.leme.store.storage.IndexedBatch;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Keeps a [SpaceCount] for each key space that a command has named, through all changes of keys,
/// whoever makes them. Spaces may overlap. Used by the apply thread only.
///
/// A count only saves a scan, which gives the same amounts. So a state without counts needs no
/// migration, whether it is of an earlier release or was imported.
public final class SpaceCounter {
    /// Bounds the heap. Further spaces are scanned for each command.
    private static final int MAX_SPACES = 1 << 16;

    private final Map<Bytes, SpaceCount> counts = new HashMap<>();
    private final Set<Bytes> changed = new HashSet<>();
    private int longestPrefixBytes;

    SpaceCounter(Reader rows) {
        rows.forEachMeta(SpaceCount.ROWS, (key, row) -> add(key.rest(), SpaceCount.of(row)));
    }

    private void add(Bytes prefix, SpaceCount count) {
        counts.put(prefix, count);
        longestPrefixBytes = Math.max(longestPrefixBytes, prefix.length());
    }

    /// The count of a space, which is scanned if it is new.
    public SpaceCount count(Bytes prefix, Reader rows) {
        SpaceCount count = counts.get(prefix);
        if (count == null) {
            count = SpaceCount.of(prefix, rows);
            if (counts.size() < MAX_SPACES) {
                add(prefix, count);
                changed.add(prefix);
            }
        }
        return count;
    }

    /// Has to be called for each put and deletion. A version is null if the key does not exist.
    public void changed(Bytes key, @Nullable StoredVersion old, @Nullable StoredVersion next) {
        for (int at = Math.min(longestPrefixBytes, key.length()); at > 0; at--) {
            if (SpaceCount.hasFolderAt(key, at)) {
                Bytes prefix = Bytes.slice(key.unsafeArray(), 0, at);
                SpaceCount before = counts.get(prefix);
                SpaceCount after = before == null ? null : before.after(prefix, key, old, next);
                if (after != null && !after.equals(before)) {
                    counts.put(prefix, after);
                    changed.add(prefix);
                }
            }
        }
    }

    /// Forgets the empty spaces. That waits for a compaction, because a space with one lock is
    /// empty after each use, and each scan would pass all keys that it has deleted.
    public void dropEmpty(IndexedBatch rows) {
        for (Bytes prefix : List.copyOf(counts.keySet())) {
            if (count(prefix, rows).used().equals(SpaceAmounts.NONE)) {
                counts.remove(prefix);
                changed.remove(prefix);
                rows.delete(Table.META, SpaceCount.rowKey(prefix));
            }
        }
    }

    void writeCounts(IndexedBatch rows) {
        for (Bytes prefix : changed) {
            rows.put(Table.META, SpaceCount.rowKey(prefix), count(prefix, rows).toRow());
        }
        changed.clear();
    }
}
