package io.leme.machinery.clock;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/// Cluster time, timers in cluster time and in wall time, and a count of the work in progress.
///
/// Threads: any. One thread, a [ClockThread] or a test, runs the timers and skips time.
public final class ClusterClock implements InstantSource {
    private final InstantSource wallTime;
    private final TimerQueue timers;
    private final TimerQueue wallTimers;
    private final AtomicInteger work = new AtomicInteger();
    private final Semaphore wakeUp = new Semaphore(0);
    private volatile Duration offset = Duration.ZERO;

    public ClusterClock(InstantSource wallTime) {
        this.wallTime = wallTime;
        this.timers = new TimerQueue(this::now, this::wake);
        this.wallTimers = new TimerQueue(wallTime, this::wake);
    }

    @Override
    public Instant instant() {
        return now();
    }

    private Instant now() {
        return wallTime.instant().plus(offset);
    }

    /// Cluster time and its timers.
    public TimerQueue timers() {
        return timers;
    }

    /// Wall time and its timers.
    public TimerQueue wallTimers() {
        return wallTimers;
    }

    /// How far cluster time is ahead of wall time.
    public Duration offset() {
        return offset;
    }

    /// Marks the cluster as busy until the matching [#endWork].
    public void beginWork() {
        work.incrementAndGet();
    }

    public void endWork() {
        work.decrementAndGet();
    }

    public boolean isIdle() {
        return work.get() == 0;
    }

    /// Moves cluster time ahead.
    public synchronized void skip(Duration time) {
        if (time.isPositive()) {
            offset = offset.plus(time);
        }
    }

    /// Runs the actions that are due in either time.
    public void runDueTimers() {
        wallTimers.runDue();
        timers.runDue();
    }

    /// The time until the first timer of either time is due, at most `bound`.
    public Duration untilNextTimer(Duration bound) {
        return Stream.of(timers.untilNext(), wallTimers.untilNext(), Optional.of(bound))
                .flatMap(Optional::stream)
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    /// Waits until a timer is due or an earlier one is scheduled, at most for `bound`.
    void awaitTimer(Duration bound) throws InterruptedException {
        if (wakeUp.tryAcquire(untilNextTimer(bound).toNanos(), TimeUnit.NANOSECONDS)) {
            wakeUp.drainPermits();
        }
    }

    void wake() {
        if (wakeUp.availablePermits() == 0) {
            wakeUp.release();
        }
    }
}
