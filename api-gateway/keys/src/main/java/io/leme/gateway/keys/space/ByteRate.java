package io.leme.gateway.keys.space;

import java.time.Duration;
import java.util.function.LongSupplier;

/// Limits the bytes that a namespace writes through this gateway, because each replaced value stays
/// in the store until it is compacted. It is a token bucket that fills in the time until then.
///
/// Threads: any.
final class ByteRate {
    /// Two rounds of compaction at the default interval.
    private static final long PERIOD_NANOS = Duration.ofMinutes(10).toNanos();

    private final LongSupplier nanoTime;
    private long lastNanos;
    private double takenBytes;

    ByteRate(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.lastNanos = nanoTime.getAsLong();
    }

    synchronized boolean has(long bytes, long capacityBytes) {
        long now = nanoTime.getAsLong();
        takenBytes =
                Math.max(0, takenBytes - (double) capacityBytes * (now - lastNanos) / PERIOD_NANOS);
        lastNanos = now;
        return takenBytes + bytes <= capacityBytes;
    }

    /// The bytes that count against the capacity, as of the last call of [#has].
    synchronized long recentBytes() {
        return (long) takenBytes;
    }

    /// Counts bytes that were written, also beyond the capacity.
    synchronized void take(long bytes) {
        takenBytes += bytes;
    }
}
