package io.leme.store.ratis.leadership;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.leader.LogAppender;
import org.jspecify.annotations.Nullable;

/// One round of [LeadershipConfirmation]: followers are asked for a reply, and the ones that have
/// replied since are counted.
///
/// Ratis gives every message to a follower a call id. The round notes the next call id of each
/// follower and counts only replies from that one on. Replies to entries count like replies to
/// heartbeats, so under writes a round needs no messages of its own.
final class ConfirmationRound {
    private final CompletableFuture<Long> result = new CompletableFuture<>();
    private final Map<LogAppender, Long> firstCallIds = new ConcurrentHashMap<>();
    private final Set<RaftPeerId> confirmedBy = ConcurrentHashMap.newKeySet();
    private volatile long readIndex;

    /// The followers that are asked first; empty for all. Set before the term.
    private Set<RaftPeerId> asked = Set.of();

    /// Whether the timer has found this round in flight once.
    private volatile boolean retried;

    /// Set last when the round begins: before that no reply counts.
    private volatile @Nullable LeaderTerm term;

    /// The read index, when the round is confirmed.
    CompletableFuture<Long> result() {
        return result;
    }

    void complete() {
        result.complete(readIndex);
    }

    /// Null until the round has begun.
    @Nullable LeaderTerm term() {
        return term;
    }

    boolean isConfirmedBy(RaftPeerId follower) {
        return confirmedBy.contains(follower);
    }

    Set<RaftPeerId> confirmedBy() {
        return confirmedBy;
    }

    /// @param inTerm the term in which this member leads
    /// @param index the read index now
    /// @param first the followers to ask; empty for all
    void begin(LeaderTerm inTerm, long index, Set<RaftPeerId> first) {
        readIndex = index;
        for (LogAppender appender : inTerm.appenders()) {
            firstCallIds.put(appender, appender.getCallId());
        }
        asked = first;
        term = inTerm;
        for (LogAppender appender : inTerm.appenders()) {
            if (isAsked(appender.getFollowerId())) {
                appender.triggerHeartbeat();
            }
        }
    }

    /// Asks the same followers again, and from the second time on all followers, without those that
    /// have replied.
    void askAgain(LeaderTerm inTerm) {
        for (LogAppender appender : inTerm.appenders()) {
            RaftPeerId follower = appender.getFollowerId();
            if (!isConfirmedBy(follower) && (retried || isAsked(follower))) {
                appender.triggerHeartbeat();
            }
        }
        retried = true;
    }

    private boolean isAsked(RaftPeerId follower) {
        return asked.isEmpty() || asked.contains(follower);
    }

    /// @return whether the reply counts
    boolean replied(LeaderTerm inTerm, LogAppender appender, long callId) {
        if (term != inTerm || inTerm.hasEnded()) {
            return false;
        }
        Long first = firstCallIds.get(appender);
        // An appender that is not listed was either created after the round began, and all of its
        // messages count, or replaced before that, and its messages are older.
        boolean counts =
                first == null
                        ? inTerm.appenders().contains(appender)
                        : appender.getCallIdComparator().compare(callId, first) >= 0;
        if (counts) {
            confirmedBy.add(appender.getFollowerId());
        }
        return counts;
    }
}
