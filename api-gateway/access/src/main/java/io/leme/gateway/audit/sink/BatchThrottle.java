package io.leme.gateway.audit.sink;

import io.leme.gateway.config.AuditSettings;

/// A token bucket for batches.
///
/// Threads: one.
final class BatchThrottle {
    private static final double NANOS_PER_SECOND = 1e9;

    private final AuditSettings.Throttle limit;
    private double tokens;
    private long filledNanos;

    BatchThrottle(AuditSettings.Throttle limit, long nowNanos) {
        this.limit = limit;
        this.tokens = limit.burst();
        this.filledNanos = nowNanos;
    }

    /// Takes a token, and returns the nanoseconds until it is due.
    long reserve(long nowNanos) {
        double earned = (nowNanos - filledNanos) / NANOS_PER_SECOND * limit.batchesPerSecond();
        tokens = Math.min(limit.burst(), tokens + earned) - 1;
        filledNanos = nowNanos;
        return (long) Math.max(0, -tokens / limit.batchesPerSecond() * NANOS_PER_SECOND);
    }
}
