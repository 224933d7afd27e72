package io.leme.store.apply;

import io.leme.store.storage.Backend;
import io.leme.store.storage.space.UnflushedRows;

/// Flushes on the apply thread when flushes in the background do not keep up, so that a burst of
/// writes does not leave more to replay than a full disk has room for.
///
/// Threads: [#applied] is called by the apply thread, [#limitTo] by any.
final class FlushBackpressure {
    /// The rows are measured after this many bytes of entries, because that takes RocksDB's mutex.
    private static final long STEP_BYTES = 256 << 10;

    private volatile long limitBytes = UnflushedRows.NO_LIMIT;
    private long unmeasuredBytes;

    void limitTo(long bytes) {
        limitBytes = bytes;
    }

    /// Blocks during a flush, if the rows of `backend` that are in memory only exceed the limit.
    void applied(int entryBytes, Backend backend) {
        unmeasuredBytes += entryBytes;
        if (unmeasuredBytes < STEP_BYTES) {
            return;
        }
        unmeasuredBytes = 0;
        long limit = limitBytes;
        if (limit != UnflushedRows.NO_LIMIT && backend.unflushedBytes() > limit) {
            backend.flush();
        }
    }
}
