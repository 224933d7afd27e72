package io.leme.testbed.load;

import java.util.SplittableRandom;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;

/// Starts the requests of an open loop, regardless of the responses. For one run.
///
/// For even arrivals it wakes up at most a thousand times a second, and starts several requests at
/// once at higher rates, because a wake-up for each of many thousand requests would cost more than
/// the requests.
final class ArrivalSchedule {
    private static final double MAX_TICKS_PER_SECOND = 1000;

    private final Pace.OpenLoop pace;
    private final Semaphore slots;

    ArrivalSchedule(Pace.OpenLoop pace) {
        this.pace = pace;
        this.slots = new Semaphore(pace.maxInFlight());
    }

    /// Calls `start` with the time at which each request is due, until `isOver` is true for such a
    /// time. [#ended] must be called once for each request.
    void run(LongPredicate isOver, LongConsumer start) throws InterruptedException {
        switch (pace.arrivals()) {
            case EVEN -> runEven(isOver, start);
            case RANDOM -> runRandom(isOver, start);
        }
    }

    /// The seed is fixed, so that all servers get the same bursts.
    private void runRandom(LongPredicate isOver, LongConsumer start) throws InterruptedException {
        SplittableRandom random = new SplittableRandom(1);
        long dueAt = System.nanoTime();
        while (!isOver.test(dueAt)) {
            sleepUntil(dueAt);
            slots.acquire();
            start.accept(dueAt);
            dueAt += (long) (random.nextExponential() * 1e9 / pace.perSecond());
        }
    }

    private void runEven(LongPredicate isOver, LongConsumer start) throws InterruptedException {
        double ticksPerSecond = Math.min(pace.perSecond(), MAX_TICKS_PER_SECOND);
        double tickNanos = 1e9 / ticksPerSecond;
        long begin = System.nanoTime();
        long arrived = 0;
        for (long tick = 0; ; tick++) {
            long dueAt = begin + (long) (tick * tickNanos);
            if (isOver.test(dueAt)) {
                return;
            }
            sleepUntil(dueAt);
            long due = (long) ((tick + 1) * pace.perSecond() / ticksPerSecond);
            for (; arrived < due; arrived++) {
                slots.acquire();
                start.accept(dueAt);
            }
        }
    }

    /// Reports the end of a request. Called on any thread.
    void ended() {
        slots.release();
    }

    /// Waits for the requests in flight.
    ///
    /// @return false if some have not ended after `seconds`
    boolean awaitEnds(long seconds) throws InterruptedException {
        return slots.tryAcquire(pace.maxInFlight(), seconds, TimeUnit.SECONDS);
    }

    static void sleepUntil(long nanos) throws InterruptedException {
        for (long left = nanos - System.nanoTime(); left > 0; left = nanos - System.nanoTime()) {
            TimeUnit.NANOSECONDS.sleep(left);
        }
    }
}
