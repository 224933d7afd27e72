package io.leme.gateway.telemetry;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// A count and its recent maximum. A scrape would miss short requests if it saw only the count.
/// Thread-safe.
final class HighWaterMark {
    private final LongSupplier nanoTime;
    private long second;
    private int count;
    private int peak;
    private int previousPeak;

    HighWaterMark(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.second = TimeUnit.NANOSECONDS.toSeconds(nanoTime.getAsLong());
    }

    synchronized void add(int change) {
        advance();
        count += change;
        peak = Math.max(peak, count);
    }

    /// The highest count in this second and the one before.
    synchronized int get() {
        advance();
        return Math.max(peak, previousPeak);
    }

    private void advance() {
        long now = TimeUnit.NANOSECONDS.toSeconds(nanoTime.getAsLong());
        if (now != second) {
            previousPeak = now == second + 1 ? peak : count;
            peak = count;
            second = now;
        }
    }
}
