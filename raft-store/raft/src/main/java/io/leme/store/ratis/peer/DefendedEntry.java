package io.leme.store.ratis.peer;

import java.io.IOException;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.apache.ratis.proto.RaftProtos.LogEntryProto.LogEntryBodyCase;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.LogEntryHeader;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.jspecify.annotations.Nullable;

/// The entry that a candidate's log must not be behind, to get the vote of a member that is not a
/// *full voter*, that is, a voter in both halves of its last configuration.
///
/// Ratis lets no member stand that is leaving, nor a learner before its promotion is complete. If
/// such a member had the longest log and refused its vote for that reason, a quorum that needs it
/// could elect nobody. So it defends only what the other voters may not defend. Voters change one
/// at a time, and therefore:
///
/// - A quorum with a member that joins still shares another member with every quorum that has
///   committed. It defends what it knows to be committed.
/// - Two quorums of an even number of voters share two members. One that leaves them defends only
///   its last configuration as a full voter, because candidates with older ones count otherwise.
/// - One that leaves an odd number defends its whole log. A quorum of the others doesn't need it.
///
/// Tests: `ChangingVotersTest`, and the model `votes.pml`.
final class DefendedEntry {
    private final RaftServer.Division division;
    private final RaftLog log;

    private DefendedEntry(RaftServer.Division division) {
        this.division = division;
        this.log = division.getRaftLog();
    }

    /// For a member that is no full voter, while no entries are appended.
    ///
    /// @return null if it defends nothing
    static @Nullable TermIndex of(RaftServer.Division division) throws IOException {
        return new DefendedEntry(division).find();
    }

    private @Nullable TermIndex find() throws IOException {
        long committed = log.getLastCommittedIndex();
        List<TermIndex> open = configurationsAfter(committed);
        if (open.isEmpty() && division.getRaftConf().getLogEntryIndex() > committed) {
            // The configuration has come with the offer of a snapshot, and says nothing of the log.
            return lastEntry(committed);
        }
        for (TermIndex entry : open.reversed()) {
            RaftConfiguration members =
                    LogProtoUtils.toRaftConfiguration(
                            Objects.requireNonNull(log.get(entry.getIndex())));
            Collection<RaftPeer> before = members.getPreviousPeers();
            boolean stays = isAmong(members.getCurrentPeers());
            if (stays && (before.isEmpty() || isAmong(before))) {
                return entry;
            }
            if (!stays && isAmong(before) && before.size() % 2 == 1) {
                return lastEntry(committed);
            }
        }
        return committedEntry(committed);
    }

    private List<TermIndex> configurationsAfter(long index) {
        long next = log.getNextIndex();
        if (index + 1 >= next) {
            return List.of();
        }
        return Arrays.stream(log.getEntries(index + 1, next))
                .filter(entry -> entry.getLogEntryBodyCase() == LogEntryBodyCase.CONFIGURATIONENTRY)
                .map(LogEntryHeader::getTermIndex)
                .toList();
    }

    private @Nullable TermIndex lastEntry(long committed) {
        return log.getNextIndex() > committed + 1
                ? log.getLastEntryTermIndex()
                : committedEntry(committed);
    }

    private boolean isAmong(Collection<RaftPeer> voters) {
        return voters.stream().map(RaftPeer::getId).anyMatch(division.getId()::equals);
    }

    /// The state has what the log no longer has.
    private @Nullable TermIndex committedEntry(long index) {
        TermIndex logged = index < 0 ? null : log.getTermIndex(index);
        if (logged != null) {
            return logged;
        }
        SnapshotInfo state = division.getStateMachine().getLatestSnapshot();
        return state == null ? null : state.getTermIndex();
    }
}
