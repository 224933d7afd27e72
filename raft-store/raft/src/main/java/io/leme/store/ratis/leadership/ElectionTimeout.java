package io.leme.store.ratis.leadership;

import io.leme.store.base.Ticker;
import java.time.Duration;

/// The election timeout of this member. It grows when it is seen to be almost too short, and
/// shrinks again. `--election-timeout` is the least, and [#MAX_FACTOR] times that the most.
///
/// A leader that lacks processors sends late, and followers without processors reply late. Each
/// silence that has ended shows how long a live member may be silent, and the timeout is at least
/// [#MARGIN] times that. After [#CALM] without such a silence it shrinks by a quarter.
///
/// Members may have different timeouts: which entries are committed, and who may lead, never
/// depends on them.
///
/// Threads: any.
public final class ElectionTimeout {
    static final int MAX_FACTOR = 5;
    static final int MARGIN = 2;
    static final Duration CALM = Duration.ofSeconds(10);

    private final Ticker ticker;
    private final long baseNanos;
    private volatile long nanos;
    private long neededNanos;

    /// @param base `--election-timeout`
    public ElectionTimeout(Ticker ticker, Duration base) {
        this.ticker = ticker;
        baseNanos = base.toNanos();
        nanos = baseNanos;
        neededNanos = ticker.nanos();
    }

    /// Called when a live member was heard again.
    public void silenceEnded(long silenceNanos) {
        // Nearly all silences are as short as a heartbeat.
        if (MARGIN * silenceNanos > baseNanos) {
            grow(Math.min(MARGIN * silenceNanos, maxNanos()));
        }
    }

    /// Grows before the first long silence on a machine that lacks processors, because that silence
    /// would already depose the leader.
    public void allowFor(SchedulingDelay delay) {
        double patience = SchedulingDelay.patience(delay.nanos());
        if (patience > 1) {
            grow((long) (patience * baseNanos));
        }
    }

    private synchronized void grow(long needed) {
        if (needed >= nanos * 3 / 4) {
            neededNanos = ticker.nanos();
            nanos = Math.max(nanos, needed);
        }
    }

    /// Called on every tick.
    public synchronized void check() {
        long now = ticker.nanos();
        if (nanos > baseNanos && now - neededNanos > CALM.toNanos()) {
            neededNanos = now;
            // No faster: Ratis reads the shortest and the longest timeout, which is half as long
            // again, one after the other.
            nanos = Math.max(baseNanos, nanos * 3 / 4);
        }
    }

    public long nanos() {
        return nanos;
    }

    /// The longest that it can become.
    long maxNanos() {
        return MAX_FACTOR * baseNanos;
    }
}
