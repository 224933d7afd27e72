package io.leme.bench;

import io.leme.testbed.report.Figure;
import java.util.Comparator;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import org.HdrHistogram.Histogram;

/// Records the time from when each position of a log is known at its source until it has arrived at
/// a copy. One that arrives first has no lag. Thread-safe.
final class Lags {
    private final Queue<Sent> waiting =
            new PriorityQueue<>(Comparator.comparingLong(Sent::position));
    private final Histogram lagNanos = new Histogram(3);
    private long arrived;

    private record Sent(long position, long nanos) {}

    synchronized void sent(long position, long nanos) {
        if (position > arrived) {
            waiting.add(new Sent(position, nanos));
        } else {
            lagNanos.recordValue(0);
        }
    }

    /// The copy has everything up to this position.
    synchronized void arrived(long position, long nanos) {
        arrived = position;
        while (isWaiting() && waiting.element().position <= position) {
            lagNanos.recordValue(Math.max(0, nanos - waiting.remove().nanos));
        }
    }

    synchronized long lastArrived() {
        return arrived;
    }

    synchronized boolean isWaiting() {
        return !waiting.isEmpty();
    }

    synchronized Map<Figure, Double> figures() {
        return Map.of(
                Figure.LAG_P50, lagNanos.getValueAtPercentile(50) / 1e6,
                Figure.LAG_P99, lagNanos.getValueAtPercentile(99) / 1e6,
                Figure.LONGEST_LAG, lagNanos.getMaxValue() / 1e6);
    }
}
