package io.leme.store.consensus.groupcommit;

import io.leme.store.base.Ticker;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;

/// Decides how long a batch waits for callers that were just answered and are about to send their
/// next command. Without this delay callers fall into groups that take turns, each with small
/// batches, and every batch has a fixed cost.
///
/// When a batch completes, as many items as it had, plus those that wait by then, are expected to
/// come. The next batch waits until [#ENOUGH] of them are there, but at most [#SHARE] times as long
/// as the last batch took, and at most [#MAX_DELAY]. While no processor is idle the maximum grows
/// up to [#MAX_STRETCH] times: callers are late then because they wait for a processor, and get one
/// sooner while there is no batch to process. A single caller is never delayed.
///
/// Callers that send at their own pace come as fast while a batch is in flight as during a delay.
/// When the latest delays show that, the next batches have no delay, twice as many each time.
///
/// Amounts are in any unit. Guarded by the owner's lock, which the alarm doesn't take.
public final class BatchDelay {
    /// The largest average size of envelopes for which the leader delays a batch until all recent
    /// callers have written again. Members batch larger commands themselves.
    public static final long SMALL_ENVELOPE_BYTES = 4 << 10;

    private static final double ENOUGH = 0.95;
    private static final double SHARE = 1.5;
    private static final Duration MAX_DELAY = Duration.ofMillis(3);
    private static final double MAX_STRETCH = 7;

    /// The maximum delay grows between these two loads of all processors.
    private static final double CALM = 0.4;

    private static final double BUSY = 0.7;

    /// A delay helps when callers come at least this many times as fast as while a batch is in
    /// flight.
    private static final double MIN_SPEEDUP = 1.5;

    /// Weight of earlier delays when the next one is evaluated.
    private static final double DECAY = 0.9;

    private static final int MAX_SKIPPED = 64;

    /// A caller that may have gone to another member is awaited this long after the others.
    private static final Duration GRACE = Duration.ofMillis(2);

    private static final double MEAN_WEIGHT = 1.0 / 16;

    /// A mean that is this close to a whole number counts as that number.
    private static final double MEAN_TOLERANCE = 0.1;

    private final Ticker ticker;
    private final DoubleSupplier load;
    private final double calmStretch;
    private final RetryAlarm alarm;
    private boolean rotates;
    private double meanCallers;

    /// So many of the expected callers are known to come.
    private double certain;

    private double expected;
    private long completedNanos;
    private long waitingAtCompletion;
    private long maxDelayNanos;
    private boolean delaying;

    /// Whether the batch in flight was delayed, how many came during its delay, and how long that
    /// was.
    private boolean delayed;

    private long cameInDelay;
    private long delayNanos;

    /// Sums over the latest delayed batches, with [#DECAY]: callers that came during the delays and
    /// while the batches were in flight, and the durations of both.
    private double cameInDelays;

    private double delaysNanos;
    private double cameInFlight;
    private double flightsNanos;

    /// Batches without a delay: how many there are after the next useless delay, and are left now.
    private int skipNext;

    private int skipsLeft;

    private volatile boolean insists;

    /// Runs a task later, or not at all when this member is closing.
    @FunctionalInterface
    public interface Alarm {
        /// Drops its tasks once the executor is shut down.
        static Alarm on(ScheduledExecutorService executor) {
            return (delay, task) -> {
                try {
                    var _ = executor.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
                } catch (RejectedExecutionException closing) {
                    // Callers have failed or will.
                }
            };
        }

        void after(Duration delay, Runnable task);
    }

    /// @param load part of all processors' time that was in use lately
    /// @param retry runs, without the owner's lock, when a delay may be over
    public BatchDelay(Ticker ticker, DoubleSupplier load, Alarm alarm, Runnable retry) {
        this(ticker, load, 1, alarm, retry);
    }

    private BatchDelay(
            Ticker ticker, DoubleSupplier load, double calmStretch, Alarm alarm, Runnable retry) {
        this.ticker = ticker;
        this.calmStretch = calmStretch;
        this.load = load;
        this.alarm = new RetryAlarm(alarm, retry);
    }

    /// For cheap batches: they are not delayed while a processor is idle.
    public static BatchDelay whenBusy(
            Ticker ticker, DoubleSupplier load, Alarm alarm, Runnable retry) {
        return new BatchDelay(ticker, load, 0, alarm, retry);
    }

    /// Called when a batch has completed.
    ///
    /// @param amount size of the batch
    /// @param leftNanos when it left
    /// @param waiting what waits for the next one
    public void batchCompleted(long amount, long leftNanos, long waiting) {
        completedNanos = ticker.nanos();
        long flightNanos = completedNanos - leftNanos;
        evaluateDelay(waiting, flightNanos);
        waitingAtCompletion = waiting;
        expect(amount + (double) waiting);
        delaying = false;
        if (insists) {
            insists = false;
            skipsLeft = 0;
        }
        if (skipsLeft > 0) {
            skipsLeft--;
            maxDelayNanos = 0;
        } else {
            long calmNanos = Math.min((long) (SHARE * flightNanos), MAX_DELAY.toNanos());
            // A single caller is never delayed, so the load need not be measured for it.
            maxDelayNanos = expected > 1 ? (long) (calmNanos * stretch()) : 0;
        }
    }

    /// Allows for callers that use the members in turn, as etcd's client does. Eight of them reach
    /// one of three members as 3, 3, 2, so each third batch would wait for a caller in vain.
    void expectRotation() {
        rotates = true;
    }

    /// Ends the delay, and has none after the batch in flight or the next one.
    void skip() {
        maxDelayNanos = 0;
        skipsLeft = Math.max(skipsLeft, 2);
    }

    /// Keeps the next delay even if the latest ones looked useless, as they do once callers have
    /// fallen into groups. It needs no lock.
    void insist() {
        insists = true;
    }

    private void expect(double callers) {
        meanCallers += (meanCallers == 0 ? 1 : MEAN_WEIGHT) * (callers - meanCallers);
        boolean isUsual = rotates && callers > 1 && Math.abs(callers - meanCallers) < 2;
        certain = isUsual ? Math.floor(meanCallers + MEAN_TOLERANCE) : callers;
        expected = isUsual ? Math.ceil(meanCallers - MEAN_TOLERANCE) : callers;
    }

    private double stretch() {
        return calmStretch + strain(load.getAsDouble()) * (MAX_STRETCH - calmStretch);
    }

    /// How scarce processors are at this load: from 0 while they are calm to 1 while they are busy.
    static double strain(double load) {
        return Math.clamp((load - CALM) / (BUSY - CALM), 0, 1);
    }

    /// Whether the next batch should wait for more than `waiting`; `retry` runs later then.
    public boolean shouldWait(long waiting) {
        long nowNanos = ticker.nanos();
        long sinceNanos = nowNanos - completedNanos;
        if (waiting >= certain) {
            maxDelayNanos = Math.min(maxDelayNanos, sinceNanos + GRACE.toNanos());
        }
        if (waiting >= ENOUGH * expected || sinceNanos >= maxDelayNanos) {
            if (delaying) {
                delaying = false;
                delayed = true;
                cameInDelay = waiting - waitingAtCompletion;
                delayNanos = Math.min(sinceNanos, maxDelayNanos);
            }
            return false;
        }
        delaying = true;
        alarm.set(nowNanos, completedNanos + maxDelayNanos);
        return true;
    }

    /// Compares the last delay with the flight of the batch that has just completed.
    private void evaluateDelay(long came, long flightNanos) {
        if (!delayed) {
            return;
        }
        delayed = false;
        cameInDelays = DECAY * cameInDelays + cameInDelay;
        delaysNanos = DECAY * delaysNanos + delayNanos;
        cameInFlight = DECAY * cameInFlight + came;
        flightsNanos = DECAY * flightsNanos + flightNanos;
        if (cameInDelays * flightsNanos <= MIN_SPEEDUP * cameInFlight * delaysNanos) {
            skipNext = Math.clamp(2L * skipNext, 1, MAX_SKIPPED);
            skipsLeft = skipNext;
        } else {
            skipNext /= 2;
        }
    }
}
