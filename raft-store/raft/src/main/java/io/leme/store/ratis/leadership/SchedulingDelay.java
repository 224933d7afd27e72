package io.leme.store.ratis.leadership;

import java.time.Duration;
import java.util.Arrays;

/// How long a thread of this process usually waits for a processor: the median lateness of the last
/// ticks, which a single pause doesn't move.
///
/// Threads: one ticks, any reads.
public final class SchedulingDelay {
    private static final int TICKS = 21;

    /// Several time slices: a machine with longer delays has many more busy threads than
    /// processors.
    private static final Duration HARMLESS = Duration.ofMillis(10);

    private final long tickNanos;
    private final long[] lateNanos = new long[TICKS];
    private int next;
    private long tickedNanos;
    private volatile long nanos;

    /// @param tick the intended time between two ticks
    public SchedulingDelay(Duration tick, long nowNanos) {
        tickNanos = tick.toNanos();
        tickedNanos = nowNanos;
    }

    /// The factor by which timeouts have to grow at this delay. Where threads wait that long, a
    /// garbage collection of 50 ms stops a process for over a second.
    public static double patience(long delayNanos) {
        return Math.clamp((double) delayNanos / HARMLESS.toNanos(), 1, ElectionTimeout.MAX_FACTOR);
    }

    public void tick(long nowNanos) {
        lateNanos[next] = Math.max(0, nowNanos - tickedNanos - tickNanos);
        next = (next + 1) % TICKS;
        tickedNanos = nowNanos;
        long[] sorted = lateNanos.clone();
        Arrays.sort(sorted);
        nanos = sorted[TICKS / 2];
    }

    public long nanos() {
        return nanos;
    }
}
