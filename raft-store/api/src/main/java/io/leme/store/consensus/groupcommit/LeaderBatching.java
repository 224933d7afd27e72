package io.leme.store.consensus.groupcommit;

import io.leme.store.base.Ticker;
import java.time.Duration;

/// Decides when a member forwards each command at once, and leaves the batching to the leader.
///
/// It does so while it has few callers, and their writes reach many watchers. Each entry then costs
/// a message to every watcher, which is far more than forwarding a command costs. Only the leader
/// knows when a batch is complete, because etcd's client calls the members in turn.
///
/// Guarded by the lock of [GroupCommit].
final class LeaderBatching {
    static final int MAX_CALLERS = 8;

    /// How long a member remembers that it has seen many watchers, or many callers.
    static final Duration MEMORY = Duration.ofMillis(100);

    private final Ticker ticker;
    private volatile long manyWatchersUntilNanos;
    private long manyCallersUntilNanos;

    LeaderBatching(Ticker ticker) {
        this.ticker = ticker;
        this.manyCallersUntilNanos = ticker.nanos();
        this.manyWatchersUntilNanos = manyCallersUntilNanos;
    }

    /// Called without the lock when several writes have reached many watchers.
    void reachedManyWatchers() {
        manyWatchersUntilNanos = ticker.nanos() + MEMORY.toNanos();
    }

    /// @param callers the number of commands that wait or are in flight
    boolean appliesTo(int callers) {
        long nowNanos = ticker.nanos();
        if (callers > MAX_CALLERS) {
            manyCallersUntilNanos = nowNanos + MEMORY.toNanos();
        }
        return manyWatchersUntilNanos - nowNanos > 0 && manyCallersUntilNanos - nowNanos <= 0;
    }
}
