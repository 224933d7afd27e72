package io.leme.store.mvcc.cache;

import io.leme.store.base.Bytes;
import io.leme.store.base.StoreBudget;
import io.leme.store.mvcc.revision.StoredVersion;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// Caches the latest versions of recently written or read keys, as rows of `live`, so that keys
/// that are written repeatedly are not read from storage each time. Bounded by bytes.
///
/// Used by the apply thread only. The cached rows equal those in the tables, including the changes
/// of the entry that is being applied.
public final class LatestVersionCache {
    /// Marks a key that does not exist.
    static final Bytes NO_ROW = Bytes.EMPTY;

    private final RowCache rows;

    public LatestVersionCache(long maxBytes) {
        rows = new RowCache(maxBytes);
    }

    /// A cache of its part of the member's budget, and at most 128 MiB.
    public static LatestVersionCache sizedForHeap() {
        return new LatestVersionCache(Math.min(128L << 20, StoreBudget.ofHeap().cacheBytes()));
    }

    boolean contains(Bytes key) {
        return rows.get(key) != null;
    }

    /// The latest version of `key`, or null if the key does not exist. On a miss it is read from
    /// `tables` and cached.
    public @Nullable StoredVersion get(Bytes key, Reader tables) {
        ByteBuffer cached = rows.get(key);
        if (cached != null) {
            return cached.hasRemaining() ? StoredVersion.of(cached) : null;
        }
        Bytes row = tables.get(Table.LIVE, key);
        put(key, row == null ? NO_ROW : row);
        return row == null ? null : StoredVersion.of(row);
    }

    /// @param row the row of the latest version, or [#NO_ROW]
    public void put(Bytes key, Bytes row) {
        rows.put(key, row);
    }

    public void remove(Bytes key) {
        rows.remove(key);
    }

    /// Must be called when the tables were replaced.
    public void clear() {
        rows.clear();
    }
}
