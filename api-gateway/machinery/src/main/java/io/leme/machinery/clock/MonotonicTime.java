package io.leme.machinery.clock;

import java.time.Duration;

/// A reading of a clock that is never set. It has a meaning only beside other readings of the same
/// clock, so it is never stored.
public record MonotonicTime(Duration sinceOrigin) implements Comparable<MonotonicTime> {
    /// Centuries before any reading.
    public static final MonotonicTime LONG_AGO = new MonotonicTime(Duration.ofDays(-365_000));

    public static MonotonicTime ofNanos(long nanoTime) {
        return new MonotonicTime(Duration.ofNanos(nanoTime));
    }

    public MonotonicTime plus(Duration time) {
        return new MonotonicTime(sinceOrigin.plus(time));
    }

    public MonotonicTime minus(Duration time) {
        return new MonotonicTime(sinceOrigin.minus(time));
    }

    /// Negative if the other is earlier.
    public Duration until(MonotonicTime other) {
        return other.sinceOrigin.minus(sinceOrigin);
    }

    public boolean isBefore(MonotonicTime other) {
        return compareTo(other) < 0;
    }

    public boolean isAfter(MonotonicTime other) {
        return compareTo(other) > 0;
    }

    @Override
    public int compareTo(MonotonicTime other) {
        return sinceOrigin.compareTo(other.sinceOrigin);
    }
}
