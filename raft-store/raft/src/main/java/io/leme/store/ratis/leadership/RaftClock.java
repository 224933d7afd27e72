package io.leme.store.ratis.leadership;

import io.leme.store.base.Ticker;
import java.time.Duration;
import java.util.function.Consumer;

/// The clock of election timeouts: it stands still while this member does not read the messages of
/// the others. etcd counts ticks for that, on the thread that reads the messages.
///
/// A process that lacks processors, or was paused, finds messages late. By the system's clock the
/// leader, or a quorum, would be silent, while its messages wait in a socket.
///
/// Every tick begins a period, if messages were read in the last one. A period counts from the time
/// when messages were read in it, and never for more than [#MAX_TICKS]: a late tick is itself a
/// sign that this process did not run. So this clock goes on, however slowly, as long as the
/// process does.
///
/// Threads: one ticks, any reads.
public final class RaftClock implements Ticker {
    private static final int MAX_TICKS = 2;

    private final Ticker real;
    private final long createdNanos;
    private final long maxPeriodNanos;
    private final Consumer<Runnable> afterReading;
    private volatile Period period;

    /// @param tick time between two ticks
    /// @param afterReading runs a task when the messages were read that have come by now
    public RaftClock(Ticker real, Duration tick, Consumer<Runnable> afterReading) {
        this.real = real;
        this.maxPeriodNanos = MAX_TICKS * tick.toNanos();
        this.afterReading = afterReading;
        createdNanos = real.nanos();
        period = new Period(0, createdNanos);
        period.read = true;
    }

    /// Called on every tick.
    public void tick() {
        if (period.read) {
            Period next = new Period(nanos(), real.nanos());
            period = next;
            afterReading.accept(() -> next.read = true);
        }
    }

    @Override
    public long nanos() {
        Period known = period;
        return known.read
                ? known.startNanos + Math.min(real.nanos() - known.realStartNanos, maxPeriodNanos)
                : known.startNanos;
    }

    /// Time, since it was created, in which this clock stood still.
    long lostNanos() {
        return real.nanos() - createdNanos - nanos();
    }

    private static final class Period {
        private final long startNanos;
        private final long realStartNanos;
        private volatile boolean read;

        private Period(long startNanos, long realStartNanos) {
            this.startNanos = startNanos;
            this.realStartNanos = realStartNanos;
        }
    }
}
