package io.leme.store.consensus.groupcommit;

import io.leme.store.fairness.Requester;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// What [WriteScheduler] queues, and the future of its result: a command on its member, or an
/// envelope on the leader.
abstract class Write<R> extends CompletableFuture<R> {
    final int bytes;
    final int commands;
    final Requester requester;
    final WriteLane lane;
    final long createdNanos;

    /// Is set from admission to release, under the owner's lock.
    LaneQueue.@Nullable Charge charge;

    /// Used by the apply thread alone.
    long applyNanos;

    Write(int bytes, int commands, Requester requester, WriteLane lane, long createdNanos) {
        this.bytes = bytes;
        this.commands = commands;
        this.requester = requester;
        this.lane = lane;
        this.createdNanos = createdNanos;
    }
}
