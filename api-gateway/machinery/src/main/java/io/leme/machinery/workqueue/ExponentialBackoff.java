package io.leme.machinery.workqueue;

import java.time.Duration;

/// Pauses that double with each failure in a row, from the first to the longest.
public record ExponentialBackoff(Duration first, Duration longest) {
    private static final Duration USUAL_FIRST = Duration.ofMillis(100);

    /// Begins with 100 ms.
    public static ExponentialBackoff upTo(Duration longest) {
        return new ExponentialBackoff(USUAL_FIRST, longest);
    }

    /// @param failures at least 1
    public Duration after(int failures) {
        Duration pause = first.multipliedBy(1L << Math.min(failures - 1, Integer.SIZE));
        return pause.compareTo(longest) < 0 ? pause : longest;
    }
}
