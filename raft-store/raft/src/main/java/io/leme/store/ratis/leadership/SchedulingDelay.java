package io.leme.store.ratis.leadership;

import java.time.Duration;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// How long a thread of this process usually waits for a processor: the median lateness of the last
/// ticks, which a single pause doesn't move. A long pause is logged.
///
/// Threads: one ticks, any reads.
public final class SchedulingDelay {
    private static final Logger LOG = LoggerFactory.getLogger(SchedulingDelay.class);
    private static final int TICKS = 21;
    private static final Duration LONG_PAUSE = Duration.ofSeconds(1);

    /// Several time slices: a machine with longer delays has many more busy threads than
    /// processors.
    private static final Duration HARMLESS = Duration.ofMillis(10);

    private final long[] lateNanos = new long[TICKS];
    private volatile long tickNanos;
    private int next;
    private long tickedNanos;
    private boolean ticked;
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

    /// Sets the intended time until the next tick.
    public void expect(Duration tick) {
        tickNanos = tick.toNanos();
    }

    public void tick(long nowNanos) {
        lateNanos[next] = Math.max(0, nowNanos - tickedNanos - tickNanos);
        // The first tick follows the start, which may take long.
        if (ticked && lateNanos[next] >= LONG_PAUSE.toNanos()) {
            LOG.info(
                    "a timer is {} ms late: this process was paused or lacked processors",
                    Duration.ofNanos(lateNanos[next]).toMillis());
        }
        ticked = true;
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
