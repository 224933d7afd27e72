package io.leme.store.consensus.groupcommit;

import io.leme.store.base.Ticker;
import io.leme.store.consensus.LeaderView;
import io.leme.store.error.StoreError;
import java.time.Duration;
import java.util.OptionalLong;

/// Remembers when a leader was last found, to tell why a command has timed out (etcd:
/// `parseProposeCtxErr`).
///
/// Threads: updated on the log's threads, read on any.
public final class LeaderHistory implements LeaderView.Listener {
    private final Ticker ticker;
    private final long suspectNanos;
    private volatile long foundNanos;
    private volatile boolean found;

    public LeaderHistory(Ticker ticker, Duration electionTimeout) {
        this.ticker = ticker;
        this.suspectNanos = 2 * electionTimeout.toNanos();
    }

    @Override
    public void leaderChanged(OptionalLong leader) {
        if (leader.isPresent()) {
            foundNanos = ticker.nanos();
            found = true;
        }
    }

    /// The error for a command that was proposed at this time and has timed out. If a new leader
    /// was found within two election timeouts after that, the old one was failing. If it took
    /// longer, the old leader was still healthy when the command was proposed.
    ///
    /// @param connectionLost whether the connection to the leader broke
    StoreError causeOfTimeout(long proposedNanos, boolean connectionLost) {
        long foundAfter = foundNanos - proposedNanos;
        if (found && foundAfter > 0 && foundAfter < suspectNanos) {
            return StoreError.TIMEOUT_LEADER_FAILED;
        }
        return connectionLost ? StoreError.TIMEOUT_CONNECTION_LOST : StoreError.TIMEOUT;
    }
}
