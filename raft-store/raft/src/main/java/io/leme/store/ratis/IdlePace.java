package io.leme.store.ratis;

import io.leme.store.base.Ticker;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/// Slows the periodic tasks of an idle member that is alone, because their wake-ups are nearly all
/// that it costs. Members with peers keep their pace, which is that of heartbeats and elections.
/// After a write, each task returns to its own period when it next runs.
///
/// Threads: any.
final class IdlePace {
    static final Duration IDLE_AFTER = Duration.ofSeconds(3);
    static final Duration IDLE_PERIOD = Duration.ofSeconds(1);

    private final Ticker ticker;
    private final LongSupplier appliedIndex;
    private final BooleanSupplier isAtRest;
    private long seenIndex;
    private long activeNanos;

    /// @param isAtRest whether the member leads alone, is healthy, and has applied all commits
    IdlePace(Ticker ticker, LongSupplier appliedIndex, BooleanSupplier isAtRest) {
        this.ticker = ticker;
        this.appliedIndex = appliedIndex;
        this.isAtRest = isAtRest;
        activeNanos = ticker.nanos();
    }

    /// The time until the next run of a task that usually has this period.
    Duration period(Duration usual) {
        boolean idle = isIdle(appliedIndex.getAsLong(), isAtRest.getAsBoolean());
        return idle && usual.compareTo(IDLE_PERIOD) < 0 ? IDLE_PERIOD : usual;
    }

    private synchronized boolean isIdle(long index, boolean atRest) {
        long now = ticker.nanos();
        if (index != seenIndex || !atRest) {
            seenIndex = index;
            activeNanos = now;
        }
        return now - activeNanos >= IDLE_AFTER.toNanos();
    }
}
