package io.leme.store.ratis.replication;

import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.server.raftlog.RaftLog;

/// Detects a follower that holds a fetched snapshot and waits for a leader to have it installed.
///
/// With Ratis 3.3.0 such a follower takes no entries until its leader asks about the snapshot. A
/// new leader whose log reaches back far enough never asks, because it doesn't know of the
/// snapshot: the follower would stand still for as long as that leader leads. So the leader asks
/// when entries, or heartbeats, are refused without a reason in the log.
///
/// Test: `CheckpointTest`.
///
/// Threads: any.
final class UninstalledSnapshot {
    /// Refused heartbeats in a row that are needed: the first ones may have left before the
    /// follower said which entry it wants.
    private static final int MIN_REFUSED_HEARTBEATS = 4;

    private final AtomicInteger refusedHeartbeats = new AtomicInteger();
    private volatile boolean likely;

    /// Called when the follower has refused a message.
    ///
    /// @param first the first entry of the message; [RaftLog#INVALID_LOG_INDEX] for a heartbeat
    /// @param wanted the entry that the follower asks for
    /// @param next the entry that would be sent next
    void refused(long first, long wanted, long next) {
        boolean heartbeat = first == RaftLog.INVALID_LOG_INDEX && wanted == next;
        int heartbeats = heartbeat ? refusedHeartbeats.incrementAndGet() : 0;
        if (wanted == first || heartbeats >= MIN_REFUSED_HEARTBEATS) {
            likely = true;
        }
    }

    /// Called when the follower has accepted a message.
    void accepted() {
        refusedHeartbeats.set(0);
        likely = false;
    }

    boolean isLikely() {
        return likely;
    }
}
