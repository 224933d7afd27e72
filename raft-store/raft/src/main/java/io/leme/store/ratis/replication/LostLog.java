package io.leme.store.ratis.replication;

import io.leme.store.base.Ticker;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/// Detects a follower that has lost its log: its disk was replaced, or its directory emptied.
///
/// Ratis 3.3.0 remembers what a follower has acknowledged for as long as this member leads, and
/// never sends it entries from before that again: the follower would ask for them for ever. A new
/// appender remembers nothing and fills the follower again.
///
/// A single reply that asks for an acknowledged entry proves nothing, because it may be older than
/// the acknowledgement. A follower that goes on for [#CONVINCING] is believed.
///
/// Test: `CatchUpTest`.
///
/// Threads: any.
final class LostLog {
    private static final Duration CONVINCING = Duration.ofSeconds(1);

    private final Ticker ticker;
    private final AtomicBoolean denying = new AtomicBoolean();
    private volatile long sinceNanos;

    LostLog(Ticker ticker) {
        this.ticker = ticker;
    }

    /// Called when the follower asks for an entry that it has acknowledged.
    ///
    /// @return whether the log is lost
    boolean denied() {
        long now = ticker.nanos();
        if (!denying.getAndSet(true)) {
            sinceNanos = now;
            return false;
        }
        return now - sinceNanos > CONVINCING.toNanos();
    }

    /// Called when the follower has accepted a message, or gets a new appender.
    void reset() {
        denying.set(false);
    }
}
