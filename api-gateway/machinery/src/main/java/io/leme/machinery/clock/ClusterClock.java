package io.leme.machinery.clock;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/// Cluster time, monotonic time with its timers, and a count of the work in progress.
///
/// Threads: any. One thread, a [ClockThread] or a test, runs the timers and skips time.
public final class ClusterClock implements InstantSource {
    /// A smaller step of the time of day only makes timers that much late.
    private static final Duration SMALLEST_STEP = Duration.ofSeconds(1);

    private final InstantSource wallTime;
    private final List<Runnable> stepListeners = new CopyOnWriteArrayList<>();
    private final TimerQueue timers;
    private final TimerQueue unscaledTimers;
    private final AtomicInteger work = new AtomicInteger();
    private final Semaphore wakeUp = new Semaphore(0);
    private volatile Duration offset = Duration.ZERO;

    /// The wall time at the origin of monotonic time, as of the last step.
    private volatile Instant origin;

    public ClusterClock(InstantSource wallTime, LongSupplier nanoTime) {
        this.wallTime = wallTime;
        this.unscaledTimers =
                new TimerQueue(() -> MonotonicTime.ofNanos(nanoTime.getAsLong()), this::wake);
        this.timers = new TimerQueue(() -> unscaledTimers.now().plus(offset), this::wake);
        this.origin = wallTime.instant().minusNanos(nanoTime.getAsLong());
    }

    @Override
    public Instant instant() {
        return wallTime.instant().plus(offset);
    }

    /// The machine's time of day.
    public InstantSource wallClock() {
        return wallTime;
    }

    /// Monotonic time that includes the [#offset].
    public TimerQueue timers() {
        return timers;
    }

    /// The machine's monotonic time.
    public TimerQueue unscaledTimers() {
        return unscaledTimers;
    }

    /// Runs an action, which must not block, each time the time of day was set ahead or back.
    ///
    /// @return unregisters the action
    public Runnable onStep(Runnable action) {
        stepListeners.add(action);
        return () -> stepListeners.remove(action);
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
        Instant present = wallTime.instant().minus(unscaledTimers.now().sinceOrigin());
        if (origin.until(present).abs().compareTo(SMALLEST_STEP) > 0) {
            origin = present;
            stepListeners.forEach(Runnable::run);
        }
        unscaledTimers.runDue();
        timers.runDue();
    }

    /// The time until the first timer of either time is due, at most `bound`.
    public Duration untilNextTimer(Duration bound) {
        return Stream.of(timers.untilNext(), unscaledTimers.untilNext(), Optional.of(bound))
                .flatMap(Optional::stream)
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    /// Waits until a timer is due or an earlier one is scheduled, at most for `bound`.
    void awaitTimer(Duration bound) throws InterruptedException {
        if (wakeUp.tryAcquire(
                TimeUnit.NANOSECONDS.convert(untilNextTimer(bound)), TimeUnit.NANOSECONDS)) {
            wakeUp.drainPermits();
        }
    }

    void wake() {
        if (wakeUp.availablePermits() == 0) {
            wakeUp.release();
        }
    }
}
