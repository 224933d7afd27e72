package io.leme.store.ratis.leadership;

import java.time.Duration;

/// Detects a stalled disk. A disk is stalled, and not only slow, when nothing new reaches it
/// although a majority of members have more on theirs. When all disks are slow, for example because
/// members share one, no other leader would do better.
///
/// Called by one thread.
final class DiskStallDetector {
    private final long timeoutNanos;
    private long lastFlushed;
    private long progressNanos;

    DiskStallDetector(Duration timeout) {
        timeoutNanos = timeout.toNanos();
    }

    /// Begins to watch the disk.
    void reset(long nowNanos) {
        progressNanos = nowNanos;
    }

    /// @param flushed index of the last entry on this disk
    /// @param onMajority index of the last entry that a majority of members have on theirs
    boolean isStalled(long flushed, long onMajority, long nowNanos) {
        if (flushed != lastFlushed || onMajority <= flushed) {
            lastFlushed = flushed;
            progressNanos = nowNanos;
        }
        return nowNanos - progressNanos > timeoutNanos;
    }
}
