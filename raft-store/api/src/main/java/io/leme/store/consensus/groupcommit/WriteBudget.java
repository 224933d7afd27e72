package io.leme.store.consensus.groupcommit;

import io.leme.store.base.Ticker;
import java.time.Duration;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/// Decides how much work of heavy flows may be between admission and apply, in each [WriteLane].
/// Nothing overtakes in the log, so every later command waits for that work.
///
/// The log is *contended* while a lighter client writes too, through any member. The budget is then
/// smaller, and a command that exceeds it alone is followed by a pause of its lane. Slow disks and
/// distant members need more work in flight to stay busy, so they raise the budget.
///
/// Costs are in bytes. Guarded by the lock of [GroupCommit].
final class WriteBudget {
    /// Converts between time and bytes: about what a member spends on each byte of a large value.
    static final int NANOS_PER_BYTE = 32;

    static final long CONTENDED_BYTES = 128 << 10;
    private static final int UNCONTENDED_FACTOR = 6;
    static final Duration CONTENTION = Duration.ofSeconds(2);
    private static final Duration LONGEST_SYNC = Duration.ofMillis(50);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(1);

    /// The longest pause of a timed lane with busy processors, as a multiple of the command's
    /// service time. Otherwise the factor is 1: large values need no more, because the leader
    /// replicates them one at a time.
    private static final double BUSY_PAUSE_FACTOR = 3;

    private final Ticker ticker;
    private final DoubleSupplier load;
    private final LongSupplier roundTripNanos;
    private long contendedUntilNanos;

    /// The moving average of this member's log sync time. The budget does not use the latency of
    /// entries, because a flood of writes raises that latency and would raise its own budget.
    private volatile long syncNanos;

    /// @param load part of all processors' time that was in use lately
    WriteBudget(Ticker ticker, DoubleSupplier load, LongSupplier roundTripNanos) {
        this.ticker = ticker;
        this.load = load;
        this.roundTripNanos = roundTripNanos;
        this.contendedUntilNanos = ticker.nanos();
    }

    long bytes() {
        long flightBytes = (syncNanos + roundTripNanos.getAsLong()) / NANOS_PER_BYTE;
        return Math.max(CONTENDED_BYTES, flightBytes) * (isContended() ? 1 : UNCONTENDED_FACTOR);
    }

    void lighterClientWrote() {
        contendedUntilNanos = ticker.nanos() + CONTENTION.toNanos();
    }

    /// Called after each sync of the log, on its thread and without the lock.
    void synced(long nanos) {
        long average = syncNanos;
        syncNanos = average + (Math.min(nanos, LONGEST_SYNC.toNanos()) - average) / 32;
    }

    /// The pause after a command of this cost, which grows with its excess over the budget.
    long pauseNanos(WriteLane lane, long cost, long flightNanos) {
        if (cost <= CONTENDED_BYTES || !isContended()) {
            return 0;
        }
        double excess = 1 - (double) bytes() / cost;
        double strain = lane.isTimed() ? BatchDelay.strain(load.getAsDouble()) : 0;
        double factor = 1 + strain * (BUSY_PAUSE_FACTOR - 1);
        return Math.clamp(
                (long) (serviceNanos(flightNanos) * excess * factor), 0, MAX_PAUSE.toNanos());
    }

    private long serviceNanos(long flightNanos) {
        return Math.max(1, flightNanos - roundTripNanos.getAsLong());
    }

    private boolean isContended() {
        return contendedUntilNanos - ticker.nanos() > 0;
    }
}
