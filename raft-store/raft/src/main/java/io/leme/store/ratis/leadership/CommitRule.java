package io.leme.store.ratis.leadership;

import io.leme.store.consensus.LogPosition;
import io.leme.store.ratis.replication.InlineLogAppender;
import java.util.Arrays;
import java.util.Collection;
import java.util.function.ToLongFunction;
import org.apache.ratis.proto.RaftProtos.LogEntryProto.LogEntryBodyCase;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.CommitIndex;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.raftlog.LogEntryHeader;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.segmented.LogEnd;

/// Commits the entries that a majority has on disk, on the thread that learns of it: the one that
/// writes the log, or an event loop that has read a follower's reply. Ratis wakes a thread instead.
///
/// Handles only plain entries while the members don't change. Everything else is left to Ratis,
/// which has more to do then, and does it under its lock. Without that lock the order of reads
/// matters: the commit index first, then the members, then how much each of them has. Members
/// change by an entry: before it is committed, it is one of the entries that would be committed
/// here, and after that the new members are in force.
///
/// Threads: any.
final class CommitRule {
    /// The most voters of which any two are a majority.
    private static final int MAX_VOTERS_OF_TWO = 3;

    private CommitRule() {}

    /// @param term in which this member leads
    /// @return false when the commit is left to Ratis
    static boolean apply(RaftServer.Division division, LeaderTerm term) {
        return !term.hasEnded() && apply(division, term.number(), term::matchIndex);
    }

    /// As [#apply], for a leader that is the only voter.
    static boolean applyAsOnlyVoter(RaftServer.Division division) {
        return apply(
                division, division.getInfo().getCurrentTerm(), other -> RaftLog.INVALID_LOG_INDEX);
    }

    private static boolean apply(
            RaftServer.Division division, long term, ToLongFunction<RaftPeerId> matchIndex) {
        RaftLog log = division.getRaftLog();
        long committed = log.getLastCommittedIndex();
        RaftConfiguration members = division.getRaftConf();
        if (!members.getPreviousPeers().isEmpty()) {
            return false;
        }
        // Ratis applies only entries that are on this member's own disk.
        long flushed = log.getFlushIndex();
        if (flushed <= committed) {
            return true;
        }
        long index =
                Math.min(
                        flushed,
                        onMajority(
                                members.getCurrentPeers(),
                                id ->
                                        id.equals(division.getId())
                                                ? flushed
                                                : matchIndex.applyAsLong(id)));
        if (index <= committed) {
            return true;
        }
        return arePlain(LogEnd.headers(log, committed + 1, index + 1), index - committed)
                && (CommitIndex.advance(division, index, term)
                        || log.getLastCommittedIndex() >= index);
    }

    /// Sends a flush notice to each follower that is a quorum with this member. Only for plain
    /// entries of this term, and only while the members don't change.
    ///
    /// Called after a flush, and when entries are sent, because a fast disk has an entry before it
    /// can be read.
    static void sendFlushNotices(RaftServer.Division division, LeaderTerm term) {
        RaftLog log = division.getRaftLog();
        long committed = log.getLastCommittedIndex();
        RaftConfiguration members = division.getRaftConf();
        long flushed = log.getFlushIndex();
        if (flushed <= Math.max(committed, term.noticedIndex())
                || members.getLogEntryIndex() > committed
                || !members.getPreviousPeers().isEmpty()
                || members.getCurrentPeers().size() > MAX_VOTERS_OF_TWO
                || members.getPeer(division.getId()) == null) {
            return;
        }
        LogEntryHeader[] entries = LogEnd.headers(log, committed + 1, flushed + 1);
        if (!arePlain(entries, flushed - committed)
                || entries[entries.length - 1].getTerm() != term.number()
                || term.hasEnded()) {
            return;
        }
        term.noticing(flushed);
        for (LogAppender appender : term.appenders()) {
            if (appender instanceof InlineLogAppender ours
                    && members.getPeer(ours.getFollowerId()) != null) {
                ours.sendFlushNotice(new LogPosition(term.number(), flushed));
            }
        }
    }

    /// While the members change, a majority of the old and one of the new ones are needed.
    static long onMajority(RaftConfiguration members, ToLongFunction<RaftPeerId> last) {
        long now = onMajority(members.getCurrentPeers(), last);
        return members.getPreviousPeers().isEmpty()
                ? now
                : Math.min(now, onMajority(members.getPreviousPeers(), last));
    }

    /// The last entry that more than half of the voters have.
    static long onMajority(Collection<RaftPeer> voters, ToLongFunction<RaftPeerId> last) {
        long[] indexes = new long[voters.size()];
        int count = 0;
        for (RaftPeer voter : voters) {
            indexes[count++] = last.applyAsLong(voter.getId());
        }
        Arrays.sort(indexes);
        return indexes.length == 0 ? RaftLog.INVALID_LOG_INDEX : indexes[(indexes.length - 1) / 2];
    }

    /// Whether all `count` entries are plain. Ratis hands an entry to the thread that writes the
    /// log before it can be read, so that the last ones may be missing here although they are on
    /// disk. One of them may change the members, and Ratis has to commit it.
    static boolean arePlain(LogEntryHeader[] entries, long count) {
        if (entries.length != count) {
            return false;
        }
        for (LogEntryHeader entry : entries) {
            if (entry.getLogEntryBodyCase() != LogEntryBodyCase.STATEMACHINELOGENTRY) {
                return false;
            }
        }
        return true;
    }
}
