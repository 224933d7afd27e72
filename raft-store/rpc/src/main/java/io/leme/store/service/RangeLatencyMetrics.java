package io.leme.store.service;

import io.leme.store.base.Histogram;
import io.leme.store.telemetry.Labels;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/// Measures how long ranges take to read, without the time in the queue. Threads: any.
public final class RangeLatencyMetrics {
    /// etcd's own limit.
    private static final long SLOW_NANOS = Duration.ofMillis(100).toNanos();

    private static final double FIRST_SECONDS = 0.0001;
    private static final int BUCKETS = 20;

    private final Histogram done = new Histogram(FIRST_SECONDS, BUCKETS);
    private final Histogram failed = new Histogram(FIRST_SECONDS, BUCKETS);
    private final LongAdder slow = new LongAdder();
    private final LongAdder storageFailures = new LongAdder();

    void read(boolean success, long nanos) {
        (success ? done : failed).recordNanos(nanos);
        if (nanos > SLOW_NANOS) {
            slow.increment();
        }
    }

    void storageFailed() {
        storageFailures.increment();
    }

    /// The number of reads that the storage has failed, and not their request.
    public long storageFailures() {
        return storageFailures.sum();
    }

    /// The durations of successful and of failed reads.
    public Map<Labels, Histogram> seconds() {
        return Map.of(Labels.of("success", "true"), done, Labels.of("success", "false"), failed);
    }

    /// The number of reads that took longer than 100 ms.
    public long slow() {
        return slow.sum();
    }
}
