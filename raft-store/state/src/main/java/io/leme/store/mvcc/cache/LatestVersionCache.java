package io.leme.store.mvcc.cache;

import io.leme.store.base.ByteSource;
import io.leme.store.base.Bytes;
import io.leme.store.base.StoreBudget;
import io.leme.store.mvcc.revision.RevisionWindow;
import io.leme.store.mvcc.revision.StoredVersion;
import io.leme.store.storage.Reader;
import io.leme.store.storage.RowCache;
import io.leme.store.storage.Table;
import java.nio.ByteBuffer;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Caches the latest versions of recently written or read keys, as rows of `live`, so that keys
/// that are written repeatedly are not read from storage each time. Bounded by bytes.
///
/// Large rows have a small cache of their own, which they enter only when they are read, because
/// looking one up costs little compared with replicating it. A write updates a row that is there.
///
/// Separate values are not cached. Those that [ReadAhead] has read are kept for one entry.
///
/// Used by the apply thread only. The cached rows equal those in the tables, including the changes
/// of the entry that is being applied.
public final class LatestVersionCache {
    /// Marks a key that does not exist.
    static final Bytes NO_ROW = Bytes.EMPTY;

    static final int MAX_SMALL_ROW_BYTES = 512;
    private static final long MAX_LARGE_BYTES = 10 << 20;

    private final RowCache small;
    private final RowCache large;
    private Map<Bytes, StoredVersion> withValues = Map.of();

    public LatestVersionCache(long maxBytes) {
        long largeBytes = Math.min(maxBytes / 2, MAX_LARGE_BYTES);
        small = new RowCache(maxBytes - largeBytes);
        large = new RowCache(largeBytes);
    }

    /// A cache of its part of the member's budget, and at most 128 MiB.
    public static LatestVersionCache sizedForHeap() {
        return new LatestVersionCache(
                Math.min(128L << 20, StoreBudget.ofHeap().latestVersionBytes()));
    }

    /// @param withValue whether a row without its separate value is not enough
    boolean contains(Bytes key, boolean withValue) {
        ByteBuffer row = find(key);
        return row != null && !(withValue && StoredVersion.isSeparate(row));
    }

    /// Keeps versions whose separate values were read, in place of those of the previous entry.
    ///
    /// @param versions by key; modifiable unless it is empty
    void loadedValues(Map<Bytes, StoredVersion> versions) {
        withValues = versions;
    }

    private void forgetValue(Bytes key) {
        if (!withValues.isEmpty()) {
            withValues.remove(key);
        }
    }

    private @Nullable ByteBuffer find(Bytes key) {
        ByteBuffer row = small.get(key);
        return row != null ? row : large.get(key);
    }

    /// The latest version of `key`, or null if the key does not exist. On a miss it is read from
    /// `tables` and cached.
    public @Nullable StoredVersion get(Bytes key, Reader tables) {
        StoredVersion withValue = withValues.isEmpty() ? null : withValues.get(key);
        if (withValue != null) {
            return withValue;
        }
        ByteBuffer cached = find(key);
        if (cached != null) {
            return cached.hasRemaining() ? StoredVersion.of(cached, tables) : null;
        }
        Bytes row = tables.get(Table.LIVE, key);
        loaded(key, row == null ? NO_ROW : row);
        return row == null ? null : StoredVersion.of(row, tables);
    }

    /// As [#get], but does not copy a large value that its event has too.
    ///
    /// @param stored the revisions whose events are in `tables`
    public @Nullable StoredVersion getLazily(Bytes key, Reader tables, RevisionWindow stored) {
        ByteBuffer row = large.get(key);
        return row != null && stored.contains(StoredVersion.modOf(row.duplicate()))
                ? StoredVersion.withValueInEvent(row, tables)
                : get(key, tables);
    }

    /// Caches what was read for a key that is not cached.
    ///
    /// @param row the row of the latest version, or [#NO_ROW]
    void loaded(Bytes key, Bytes row) {
        (row.length() <= MAX_SMALL_ROW_BYTES ? small : large).put(key, row);
    }

    /// Called when the row of a key is written.
    public void put(Bytes key, ByteSource row) {
        forgetValue(key);
        if (row.length() <= MAX_SMALL_ROW_BYTES) {
            large.remove(key);
            small.put(key, row);
        } else if (large.get(key) != null) {
            large.put(key, row);
        } else {
            small.remove(key);
        }
    }

    public void remove(Bytes key) {
        forgetValue(key);
        small.remove(key);
        large.remove(key);
    }

    /// Must be called when the tables were replaced.
    public void clear() {
        withValues = Map.of();
        small.clear();
        large.clear();
    }
}
