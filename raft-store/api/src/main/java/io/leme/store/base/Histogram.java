package io.leme.store.base;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAdder;

/// A histogram with exponential buckets, whose bounds double.
///
/// Threads: any. Concurrent reads may miss the latest values.
public final class Histogram {
    private static final double NANOS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);

    private final double[] bounds;
    private final LongAdder[] counts;
    private final DoubleAdder sum = new DoubleAdder();

    /// @param first the upper bound of the first bucket
    /// @param buckets the number of buckets with a bound; one more has no bound
    public Histogram(double first, int buckets) {
        if (!(first > 0) || buckets < 1) {
            throw new IllegalArgumentException(buckets + " buckets from " + first);
        }
        bounds = new double[buckets];
        counts = new LongAdder[buckets + 1];
        for (int i = 0; i < buckets; i++) {
            bounds[i] = Math.scalb(first, i);
            counts[i] = new LongAdder();
        }
        counts[buckets] = new LongAdder();
    }

    public void record(double value) {
        record(value, 1);
    }

    /// Records a value that occurred several times.
    public void record(double value, long times) {
        int bucket = 0;
        while (bucket < bounds.length && value > bounds[bucket]) {
            bucket++;
        }
        counts[bucket].add(times);
        sum.add(value * times);
    }

    /// Records a duration, in seconds.
    public void recordNanos(long nanos) {
        record(nanos / NANOS_PER_SECOND, 1);
    }

    /// Records a duration that occurred several times.
    public void recordNanos(long nanos, long times) {
        record(nanos / NANOS_PER_SECOND, times);
    }

    public int buckets() {
        return bounds.length;
    }

    /// The inclusive upper bound of a bucket.
    public double bound(int bucket) {
        return bounds[bucket];
    }

    /// The number of values in a bucket alone, not cumulative. The last bucket, at index
    /// [#buckets], has no bound.
    public long count(int bucket) {
        return counts[bucket].sum();
    }

    /// The sum of all values.
    public double sum() {
        return sum.sum();
    }
}
