package io.leme.store.consensus.groupcommit;

import io.leme.store.base.Ticker;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/// Delays small batches while there are very many watchers, and most of them have not received the
/// events of earlier batches.
///
/// If thousands of clients watch the same keys, a few writers change them faster than the events
/// can be sent. Faster writes then deliver no more events; the watchers only fall behind by
/// seconds.
///
/// A batch also waits while the events of several writers are on their way to many watchers. The
/// next writes of all members then share one entry, and each watcher gets one message for them.
///
/// A batch is not delayed
///
/// - while a processor is idle, because then clients or the network are slow, and slower puts would
///   not help,
/// - when [#MAX_DELAY] has passed since the previous batch,
/// - after a delay in which no client of these watchers has read anything, until one does.
///
/// Guarded by the owner's lock, which the alarm doesn't take.
final class WatchBackpressure {
    private static final Duration MAX_DELAY = Duration.ofMillis(20);
    private static final Duration POLL = Duration.ofMillis(2);
    static final int MANY_WATCHERS = 100;

    /// The approximate time to send and read one message on busy processors.
    private static final long NANOS_PER_WATCHER = 10_000;

    private static final double BUSY = 0.7;

    private final Ticker ticker;
    private final DoubleSupplier load;
    private final Supplier<OptionalLong> reads;
    private final RetryAlarm alarm;
    private long sentNanos;
    private volatile long deliveredNanos;

    /// The number of reads when the last batch was sent.
    private OptionalLong readsAtSend = OptionalLong.empty();

    /// The number of reads at the end of a delay in which no client has read.
    private OptionalLong readsInVain = OptionalLong.empty();

    /// @param load part of all processors' time that was in use lately
    /// @param reads counts reads by clients of waiting watchers; empty unless most watchers wait
    /// @param retry runs, without the owner's lock, when a delay may be over
    WatchBackpressure(
            Ticker ticker,
            DoubleSupplier load,
            Supplier<OptionalLong> reads,
            BatchDelay.Alarm alarm,
            Runnable retry) {
        this.ticker = ticker;
        this.load = load;
        this.reads = reads;
        this.alarm = new RetryAlarm(alarm, retry);
        this.sentNanos = ticker.nanos() - MAX_DELAY.toNanos();
        this.deliveredNanos = sentNanos;
    }

    /// Called on the apply thread, without the lock, when an entry has made several revisions.
    ///
    /// @param watchers the number that receive and read them
    void delivering(int watchers) {
        if (watchers >= MANY_WATCHERS) {
            deliveredNanos =
                    ticker.nanos() + Math.min(watchers * NANOS_PER_WATCHER, MAX_DELAY.toNanos());
        }
    }

    /// Called when a batch is sent.
    void batchSent() {
        sentNanos = ticker.nanos();
        readsAtSend = reads.get();
    }

    /// Whether the next batch should wait; `retry` runs soon then.
    boolean shouldWait() {
        return awaitsDelivery() || awaitsReads();
    }

    private boolean awaitsDelivery() {
        long nowNanos = ticker.nanos();
        long untilNanos = deliveredNanos;
        if (untilNanos - nowNanos <= 0
                || nowNanos - sentNanos >= MAX_DELAY.toNanos()
                || load.getAsDouble() < BUSY) {
            return false;
        }
        alarm.set(nowNanos, untilNanos);
        return true;
    }

    /// As [#shouldWait], but only for watchers that have fallen behind.
    boolean awaitsReads() {
        OptionalLong readsNow = reads.get();
        if (readsNow.isEmpty() || readsNow.equals(readsInVain) || load.getAsDouble() < BUSY) {
            return false;
        }
        long nowNanos = ticker.nanos();
        if (nowNanos - sentNanos >= MAX_DELAY.toNanos()) {
            if (readsNow.equals(readsAtSend)) {
                readsInVain = readsNow;
            }
            return false;
        }
        alarm.set(nowNanos, nowNanos + POLL.toNanos());
        return true;
    }
}
