package io.leme.store.mvcc.range;

import io.leme.store.base.Bytes;
import io.leme.store.base.StoreBudget;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;

/// Limits the stored data of one command: the versions that it overwrites or deletes, and those
/// that a transaction reads. A command above the limit is refused before its first change, unless
/// it is a [io.leme.store.mvcc.txn.LargeDeletion].
///
/// etcd has no such limit. All members must decide alike, so the limit does not depend on the heap
/// size.
public final class MemoryLimit {
    public static final long MAX_BYTES = 128L << 20;

    /// The bytes that the writes of one entry may return on this member. This limit never affects
    /// the replicated state.
    public static final long RESULT_BYTES = StoreBudget.ofHeap().resultBytes();

    private static final long LOCAL_READ_BYTES =
            Math.min(MAX_BYTES, 2 * StoreBudget.ofHeap().rangeBytes());

    /// Measured memory of a key that is read, in addition to the bytes of the key and its value.
    private static final int READ_OVERHEAD = 150;

    /// The same for a key that is overwritten or deleted: its rows, its events, and the objects
    /// around them.
    private static final int CHANGE_OVERHEAD = 900;

    private final long maxBytes;
    private long bytes;

    public MemoryLimit() {
        this(MAX_BYTES);
    }

    public MemoryLimit(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /// For reads that are not in the log, which a member with a small heap may refuse earlier.
    public static MemoryLimit ofLocalRead() {
        return new MemoryLimit(LOCAL_READ_BYTES);
    }

    /// No limit, for operations that were checked before.
    public static MemoryLimit none() {
        return new MemoryLimit(Long.MAX_VALUE);
    }

    /// Adds `moreBytes`; returns false if the sum exceeds the limit.
    public boolean tryAdd(long moreBytes) {
        bytes += moreBytes;
        return bytes <= maxBytes;
    }

    /// @throws StoreErrorException when the sum exceeds the limit
    public void require(long moreBytes) {
        if (!tryAdd(moreBytes)) {
            throw new StoreErrorException(StoreError.TOO_MUCH_AT_ONCE);
        }
    }

    /// Estimated memory for a key that is read.
    public static long ofRead(Bytes key, int valueBytes) {
        return (long) READ_OVERHEAD + key.length() + valueBytes;
    }

    /// Estimated memory for a key that is overwritten or deleted.
    public static long ofChange(Bytes key, int valueBytes) {
        return (long) CHANGE_OVERHEAD + key.length() + valueBytes;
    }
}
