package org.apache.ratis.server.impl;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.leader.LeaderState;

/// Disables Ratis' check whether an idle leader still has its quorum.
///
/// Ratis checks when a leader has had no event for a while, by the time of the last replies. A
/// process that was paused has had neither, and would step down before it reads the replies that
/// wait in its sockets. A leader that gets writes is never checked. The store has its own quorum
/// watchdog, which allows for pauses and checks every leader.
///
/// Test: `PauseTest`.
public final class IdleLeaderCheck {
    private IdleLeaderCheck() {}

    /// Called once for each term that this member leads, before the leader's thread starts.
    public static void disable(LeaderState leader) {
        Object events = RatisInternals.LEADER_EVENTS.get(leader);
        BlockingQueue<?> queue = (BlockingQueue<?>) RatisInternals.LEADER_EVENT_QUEUE.get(events);
        RatisInternals.LEADER_EVENT_QUEUE.set(
                events, new Events<>(queue.remainingCapacity(), (LeaderStateImpl) leader));
    }

    /// Waits for an event without a timeout, because a timeout starts the check. While a member is
    /// being added there are timeouts, because Ratis checks that member's progress then too.
    private static final class Events<E> extends ArrayBlockingQueue<E> {
        private final transient LeaderStateImpl leader;

        private Events(int capacity, LeaderStateImpl leader) {
            super(capacity);
            this.leader = leader;
        }

        @Override
        public E poll(long time, TimeUnit unit) throws InterruptedException {
            E event = super.poll(time, unit);
            while (event == null && leader.isRunning() && !leader.inStagingState()) {
                event = super.poll(time, unit);
            }
            return event;
        }
    }
}
