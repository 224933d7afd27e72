package io.leme.store.ratis.leadership;

import io.leme.store.base.Ticker;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.raftlog.RaftLog;

/// State of the followers while this member leads in one term: the appender of each, and the time
/// of its last reply. Every term that this member wins gets a new instance.
public final class LeaderTerm {
    private final LeaderState state;
    private final long number;
    private final Ticker clock;
    private final long startedNanos;
    private final Map<RaftPeerId, LogAppender> appenders = new ConcurrentHashMap<>();

    /// The values of `appenders` as a list, which is cheaper to iterate for each log entry.
    private volatile List<LogAppender> appenderList = List.of();

    private final Set<RaftPeerId> followers = ConcurrentHashMap.newKeySet();
    private final Map<RaftPeerId, Long> repliedNanos = new ConcurrentHashMap<>();
    private volatile boolean ended;
    private final AtomicLong noticedIndex = new AtomicLong(RaftLog.INVALID_LOG_INDEX);

    /// @param clock stands still while replies are not read ([RaftClock])
    LeaderTerm(LeaderState state, long number, Ticker clock) {
        this.state = state;
        this.number = number;
        this.clock = clock;
        startedNanos = clock.nanos();
    }

    @SuppressWarnings("ReferenceEquality") // Ratis makes one for each term
    boolean isOf(LeaderState other) {
        return state == other;
    }

    long number() {
        return number;
    }

    long ageNanos() {
        return clock.nanos() - startedNanos;
    }

    /// From now on nothing confirms the leadership of this term.
    void end() {
        ended = true;
    }

    boolean hasEnded() {
        return ended;
    }

    /// Whether this is the first appender of this follower in this term. True once.
    boolean isFirstAppender(RaftPeerId follower) {
        return followers.add(follower);
    }

    synchronized void add(LogAppender appender) {
        appenders.put(appender.getFollowerId(), appender);
        appenderList = List.copyOf(appenders.values());
    }

    synchronized void remove(LogAppender appender) {
        appenders.remove(appender.getFollowerId(), appender);
        appenderList = List.copyOf(appenders.values());
    }

    public Collection<LogAppender> appenders() {
        return appenderList;
    }

    /// The last entry that this follower is known to have on disk.
    long matchIndex(RaftPeerId follower) {
        LogAppender appender = appenders.get(follower);
        return appender == null
                ? RaftLog.INVALID_LOG_INDEX
                : appender.getFollower().getMatchIndex();
    }

    /// Called before followers get a flush notice for this entry.
    void noticing(long index) {
        noticedIndex.accumulateAndGet(index, Math::max);
    }

    /// The last entry that a follower may have committed by itself.
    long noticedIndex() {
        return noticedIndex.get();
    }

    /// The last entry that any member may have applied in this term.
    long readIndex(RaftLog log) {
        return Math.max(log.getLastCommittedIndex(), noticedIndex());
    }

    void replied(RaftPeerId follower) {
        repliedNanos.put(follower, clock.nanos());
    }

    /// Time since the last reply of this follower, or since the term began if there was none.
    long silenceNanos(RaftPeerId follower) {
        return clock.nanos() - repliedNanos.getOrDefault(follower, startedNanos);
    }

    /// Whether a quorum, this member included, has replied in this term.
    boolean hasHeardQuorum(RaftConfiguration members, RaftPeerId self) {
        return Quorum.reached(members, self, repliedNanos::containsKey);
    }

    /// Time since a quorum, this member included, has replied.
    long quorumSilenceNanos(RaftConfiguration members, RaftPeerId self) {
        long now = clock.nanos();
        return now
                - CommitRule.onMajority(
                        members,
                        id -> id.equals(self) ? now : repliedNanos.getOrDefault(id, startedNanos));
    }
}
