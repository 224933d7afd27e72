package io.leme.store.ratis.replication;

import java.util.Arrays;
import java.util.function.Consumer;

/// Tells the leader whether anybody on this follower waits for commits. If nobody does, the leader
/// holds its notices back in a run of writes ([NoticeDelay]).
///
/// The messages answer the stream of flush notices. Leaders of earlier releases take each for the
/// greeting of that stream.
///
/// Threads: any.
public final class NoticeDemand {
    static final int IDLE_TICKS = 10;

    private static final byte[] WAITING = {};
    private static final byte[] IDLE = {1};

    private Consumer<byte[]> leader = _ -> {};
    private int idleTicks;

    static boolean saysIdle(byte[] message) {
        return Arrays.equals(message, IDLE);
    }

    /// Greets a leader that has opened its stream. An earlier stream gets no more messages, so it
    /// must not be left believing that this member is idle.
    public synchronized void connect(Consumer<byte[]> stream) {
        waiting();
        leader = stream;
        leader.accept(WAITING);
    }

    /// Called when a write, a read or a watcher depends on the next commits.
    public synchronized void waiting() {
        if (idleTicks == IDLE_TICKS) {
            leader.accept(WAITING);
        }
        idleTicks = 0;
    }

    /// Called on every tick.
    public synchronized void check(boolean needsCommitsAtOnce) {
        if (needsCommitsAtOnce) {
            waiting();
        } else if (idleTicks < IDLE_TICKS && ++idleTicks == IDLE_TICKS) {
            leader.accept(IDLE);
        }
    }
}
