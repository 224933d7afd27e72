package io.leme.bench.verify;

import java.time.Duration;
import java.util.NavigableMap;
import java.util.TreeMap;

/// Counts and latencies of operations, by the quarter of a second in which they have ended.
///
/// Thread-safe.
public final class LatencySeries {
    static final long SLOT_NANOS = Duration.ofMillis(250).toNanos();

    private final long startNanos = System.nanoTime();
    private final NavigableMap<Long, Slot> slots = new TreeMap<>();

    /// Latencies are those of answered operations.
    record Slot(long answered, long failed, long totalNanos, long longestNanos) {
        long total() {
            return answered + failed;
        }

        Slot plus(Slot other) {
            return new Slot(
                    answered + other.answered,
                    failed + other.failed,
                    totalNanos + other.totalNanos,
                    Math.max(longestNanos, other.longestNanos));
        }
    }

    public synchronized void add(long invokedNanos, long returnedNanos, boolean answered) {
        long latency = returnedNanos - invokedNanos;
        Slot one = answered ? new Slot(1, 0, latency, latency) : new Slot(0, 1, 0, 0);
        slots.merge((returnedNanos - startNanos) / SLOT_NANOS, one, Slot::plus);
    }

    public long startNanos() {
        return startNanos;
    }

    public synchronized long answered() {
        return slots.values().stream().mapToLong(Slot::answered).sum();
    }

    synchronized long failed() {
        return slots.values().stream().mapToLong(Slot::failed).sum();
    }

    /// Maps the number of each interval to its counts. Intervals without operations are absent.
    synchronized NavigableMap<Long, Slot> slots() {
        return new TreeMap<>(slots);
    }
}
