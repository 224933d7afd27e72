package io.leme.bench.archive;

import java.util.ArrayDeque;
import java.util.Deque;
import org.HdrHistogram.Histogram;

/// Records how long applied log entries take to appear in the archive.
///
/// Not thread-safe.
final class LagSamples {
    private static final int SIGNIFICANT_DIGITS = 3;

    private final Deque<Sample> waiting = new ArrayDeque<>();
    private final Histogram lagNanos = new Histogram(SIGNIFICANT_DIGITS);
    private long archivedIndex;

    private record Sample(long index, long nanos) {}

    void applied(long index, long nanos) {
        if (index > archivedIndex) {
            waiting.add(new Sample(index, nanos));
        } else {
            lagNanos.recordValue(0);
        }
    }

    /// The archive has all entries up to `index`.
    void archived(long index, long nanos) {
        archivedIndex = index;
        while (!waiting.isEmpty() && waiting.getFirst().index() <= index) {
            lagNanos.recordValue(nanos - waiting.remove().nanos());
        }
    }

    long archivedIndex() {
        return archivedIndex;
    }

    boolean isWaiting() {
        return !waiting.isEmpty();
    }

    Histogram lagNanos() {
        return lagNanos;
    }
}
