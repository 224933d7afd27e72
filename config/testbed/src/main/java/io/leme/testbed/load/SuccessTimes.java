package io.leme.testbed.load;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;

/// The times at which requests succeeded, as [System#nanoTime] values. Thread-safe.
public final class SuccessTimes {
    private final AtomicLong latestDueAt = new AtomicLong(System.nanoTime());
    private long[] times = new long[1024];
    private int count;

    /// The same load, whose successes are recorded here.
    public Load recording(Load load) {
        return load.through((connection, sequence, done) -> {
            long dueAt = done.dueAt();
            Runnable record =
                    () -> {
                        add(System.nanoTime());
                        latestDueAt.accumulateAndGet(dueAt, Math::max);
                        done.succeeded();
                    };
            load.start(connection, sequence, new Load.DoneActions(dueAt, record, done::failed));
        });
    }

    synchronized void add(long nanos) {
        if (count == times.length) {
            times = Arrays.copyOf(times, 2 * count);
        }
        times[count++] = nanos;
    }

    /// Whether a request has succeeded that was due after `instant`.
    public boolean hasSuccessDueAfter(long instant) {
        return latestDueAt.get() - instant > 0;
    }

    /// The longest time between `from` and `to` without a success.
    public double longestGapMillis(long from, long to) {
        long longest = 0;
        long last = from;
        for (long time : between(from, to)) {
            longest = Math.max(longest, time - last);
            last = time;
        }
        return Math.max(longest, to - last) / 1e6;
    }

    public double perSecond(long from, long to) {
        return between(from, to).length * 1e9 / (to - from);
    }

    private synchronized long[] between(long from, long to) {
        return Arrays.stream(times, 0, count)
                .filter(at -> at >= from && at < to)
                .sorted()
                .toArray();
    }
}
