package io.leme.testbed.load;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLongArray;

/// Rates of successful operations in time slices of equal length, for servers that become faster or
/// slower during a run. Thread-safe.
public final class SuccessRates {
    private final long startNanos;
    private final long sliceNanos;
    private final AtomicLongArray counts;

    /// @param startNanos beginning of the first slice, as a [System#nanoTime] value
    /// @param length of all slices together
    public SuccessRates(long startNanos, Duration length, int slices) {
        this.startNanos = startNanos;
        this.sliceNanos = length.toNanos() / slices;
        this.counts = new AtomicLongArray(slices);
    }

    /// The same load, whose successful operations are counted here.
    public Load counting(Load load) {
        return new CountedLoad(load, this);
    }

    /// Counts an operation that ended at `now`, unless that is before the first slice or after the
    /// last one.
    void add(long now) {
        long slice = Math.floorDiv(now - startNanos, sliceNanos);
        if (slice >= 0 && slice < counts.length()) {
            counts.incrementAndGet((int) slice);
        }
    }

    /// Operations per second in the slice with this number, from 0 on.
    public double perSecond(int slice) {
        return counts.get(slice) * 1e9 / sliceNanos;
    }

    private record CountedLoad(Load load, SuccessRates rates) implements Load {
        @Override
        public int connectionCount() {
            return load.connectionCount();
        }

        @Override
        public int servers() {
            return load.servers();
        }

        @Override
        public void start(int connection, long sequence, Done done) {
            Runnable count =
                    () -> {
                        rates.add(System.nanoTime());
                        done.succeeded();
                    };
            load.start(connection, sequence, Done.of(count, done::failed));
        }
    }
}
