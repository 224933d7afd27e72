package io.leme.store.follow;

import io.leme.store.base.Ticker;
import java.time.Duration;

/// A pause that doubles with each attempt. Thread-safe.
final class RetryPause {
    private static final int MAX_DOUBLINGS = 20;

    private final Ticker ticker;
    private final Duration shortest;
    private final Duration longest;
    private int attempts;
    private long dueNanos;

    RetryPause(Ticker ticker, Duration shortest, Duration longest) {
        this.ticker = ticker;
        this.shortest = shortest;
        this.longest = longest;
    }

    /// Counts an attempt that has just ended, and returns the pause after it.
    synchronized Duration next() {
        long nanos = Math.min(longest.toNanos(), shortest.toNanos() << attempts);
        attempts = Math.min(attempts + 1, MAX_DOUBLINGS);
        dueNanos = ticker.nanos() + nanos;
        return Duration.ofNanos(nanos);
    }

    synchronized boolean isOver() {
        return attempts == 0 || ticker.nanos() - dueNanos >= 0;
    }

    synchronized void reset() {
        attempts = 0;
    }
}
