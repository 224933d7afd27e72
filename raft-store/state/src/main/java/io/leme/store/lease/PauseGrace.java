package io.leme.store.lease;

import io.leme.store.base.Ticker;
import java.time.Duration;

/// Detects a recent pause of this process, such as a garbage collection. Renewals that arrived in
/// time may then still wait unread in their sockets, so no lease may expire yet.
///
/// The grace is counted in ticks, and a pause within it does not begin it again, so leases also
/// expire on a member that pauses all the time.
///
/// Threads: any.
public final class PauseGrace {
    static final int GRACE_TICKS = 5;

    private static final long PAUSE_NANOS = Duration.ofMillis(250).toNanos();

    private final Ticker ticker;
    private long lastTickNanos;
    private int ticksLeft;
    private boolean lateOnPurpose;

    public PauseGrace(Ticker ticker) {
        this.ticker = ticker;
        this.lastTickNanos = ticker.nanos();
    }

    /// Has to be called every 100 ms, before leases are expired.
    public synchronized void tick() {
        if (ticksLeft > 0) {
            ticksLeft--;
        } else if (!lateOnPurpose && isTickOverdue()) {
            ticksLeft = GRACE_TICKS;
        }
        lastTickNanos = ticker.nanos();
        lateOnPurpose = false;
    }

    /// Announces that the next tick comes late on purpose. It must begin no grace, which would keep
    /// a real pause from beginning one.
    public synchronized void expectLateTick() {
        ticksLeft = 0;
        lateOnPurpose = true;
    }

    public synchronized boolean isActive() {
        return ticksLeft > 0 || isTickOverdue();
    }

    private boolean isTickOverdue() {
        return ticker.nanos() - lastTickNanos > PAUSE_NANOS;
    }
}
