package io.leme.testbed.load;

import java.time.Duration;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;

/// Times at which operations succeeded, as [System#nanoTime] values. Thread-safe.
public final class SuccessTimes {
    private final NavigableSet<Long> times = new ConcurrentSkipListSet<>();

    void add(long nanos) {
        times.add(nanos);
    }

    /// The longest time between `from` and `to` without a successful operation.
    public Duration longestGap(long from, long to) {
        long longest = 0;
        long last = from;
        for (long time : times.subSet(from, true, to, true)) {
            longest = Math.max(longest, time - last);
            last = time;
        }
        return Duration.ofNanos(Math.max(longest, to - last));
    }
}
