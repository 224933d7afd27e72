package io.leme.store.ratis.append;

import io.leme.store.consensus.EntryLog.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Under a light load, holds the replies that forwarded entries are committed until the next tick,
/// so that several share a message. A member answers its callers when it applies the entry, and
/// needs that reply only to send further entries while it lags.
///
/// The load is light while the entries of this tick and of the last have at most [#LIGHT_BYTES]
/// each, which also bounds the held replies.
///
/// Threads: any.
final class HeldReplies {
    static final int LIGHT_BYTES = 128 << 10;

    /// A smaller entry counts as so many bytes.
    static final int MIN_ENTRY_BYTES = 4 << 10;

    private List<Runnable> held = new ArrayList<>();
    private long bytes;
    private long bytesOfLastTick;

    /// Called for each entry of any member that this one appends as the leader.
    synchronized void appending(int entryBytes) {
        bytes += Math.max(entryBytes, MIN_ENTRY_BYTES);
    }

    /// Completes with `outcome` when it may be sent. Failures are never held.
    synchronized CompletableFuture<Outcome> hold(Outcome outcome) {
        if (!(outcome instanceof Outcome.Committed)
                || Math.max(bytes, bytesOfLastTick) > LIGHT_BYTES) {
            return CompletableFuture.completedFuture(outcome);
        }
        var reply = new CompletableFuture<Outcome>();
        held.add(() -> reply.complete(outcome));
        return reply;
    }

    void tick() {
        List<Runnable> due;
        synchronized (this) {
            due = held;
            held = new ArrayList<>();
            bytesOfLastTick = bytes;
            bytes = 0;
        }
        due.forEach(Runnable::run);
    }
}
