package io.leme.gateway.telemetry;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;

/// Counts calls by their duration, in buckets that are fine enough for a store that answers within
/// a millisecond. Thread-safe.
public final class CallTimes {
    /// The number of buckets with a bound.
    public static final int BUCKETS = 16;

    private static final long FIRST_BOUND_NANOS = 250_000;

    /// The last one has no bound.
    private final AtomicLongArray counts = new AtomicLongArray(BUCKETS + 1);

    private final AtomicLong nanos = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();

    /// The inclusive bound of a bucket; each is twice the one before.
    public static double boundSeconds(int bucket) {
        return MetricFamilies.seconds(FIRST_BOUND_NANOS << bucket);
    }

    void record(long tookNanos) {
        int bucket = 0;
        while (bucket < BUCKETS && tookNanos > FIRST_BOUND_NANOS << bucket) {
            bucket++;
        }
        counts.incrementAndGet(bucket);
        nanos.addAndGet(tookNanos);
    }

    void recordFailure() {
        failed.incrementAndGet();
    }

    void add(CallTimes other) {
        for (int bucket = 0; bucket <= BUCKETS; bucket++) {
            counts.addAndGet(bucket, other.counts.get(bucket));
        }
        nanos.addAndGet(other.nanos.get());
        failed.addAndGet(other.failed.get());
    }

    /// The calls up to the bound of a bucket; all calls for [#BUCKETS].
    public long countUpTo(int bucket) {
        return IntStream.rangeClosed(0, bucket).mapToLong(counts::get).sum();
    }

    public long failed() {
        return failed.get();
    }

    /// The sum of all durations.
    public double seconds() {
        return MetricFamilies.seconds(nanos.get());
    }
}
