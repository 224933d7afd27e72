package io.leme.store.ratis.replication;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexReplyProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.ForgottenConfigurations;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;

/// Passes the messages of leaders to Ratis, and corrects four things that a follower of Ratis
/// concludes from them.
///
/// - Without a previous entry it commits one entry more than the message has. After a heartbeat it
///   would commit the entry 0 of a deposed leader, and refuse the right one for ever.
/// - Without a previous entry it throws unless the entries follow the snapshot of its state
///   machine, though it has reported that of its log, which may differ. A leader names no previous
///   entry for the first one of a purged log, so a member that needs just that one would never get
///   it.
/// - A member that joins starts its election timer only when the leader says so, a round trip after
///   it has got its vote. If the leader is lost before, the member with the longest log would never
///   stand.
/// - It forgets configurations when entries come again or replace others
///   ([ForgottenConfigurations]).
///
/// Tests: `ChangingVotersTest`, `ReturningMemberTest`.
///
/// Threads: messages with entries come one at a time ([AppendSerializer]).
public final class CorrectedAppends implements RaftServerAsynchronousProtocol {
    /// Matches no entry of any log.
    private static final long NO_TERM = Long.MAX_VALUE;

    private final RaftServer.Division division;
    private final RaftServerAsynchronousProtocol ratis;
    private final Runnable leaderHeard;

    public CorrectedAppends(RaftServer.Division division, Runnable leaderHeard) {
        this.leaderHeard = leaderHeard;
        this.division = division;
        this.ratis = (RaftServerAsynchronousProtocol) division;
    }

    @Override
    public CompletableFuture<AppendEntriesReplyProto> appendEntriesAsync(
            AppendEntriesRequestProto request) throws IOException {
        leaderHeard.run();
        AppendEntriesRequestProto corrected = withJoin(withPrevious(withCheckedCommit(request)));
        if (request.getEntriesCount() == 0) {
            return ratis.appendEntriesAsync(corrected);
        }
        long configuration = division.getRaftConf().getLogEntryIndex();
        try {
            return ratis.appendEntriesAsync(corrected);
        } finally {
            restoreConfigurationsOf(request);
            if (lastIndex(request) < configuration) {
                ForgottenConfigurations.restore(division, lastIndex(request) + 1, configuration);
            }
        }
    }

    private void restoreConfigurationsOf(AppendEntriesRequestProto request) throws IOException {
        for (LogEntryProto entry : request.getEntriesList()) {
            if (entry.hasConfigurationEntry()
                    && division.getRaftLog().contains(TermIndex.valueOf(entry))) {
                ForgottenConfigurations.restore(division, entry.getIndex(), entry.getIndex());
            }
        }
    }

    private static AppendEntriesRequestProto withCheckedCommit(AppendEntriesRequestProto request) {
        return request.hasPreviousLog() || request.getLeaderCommit() <= lastIndex(request)
                ? request
                : request.toBuilder().setLeaderCommit(lastIndex(request)).build();
    }

    /// Entries may follow the last committed one, which is the same in every log. Others are
    /// refused in the ordinary way, which tells the leader where to go on.
    private AppendEntriesRequestProto withPrevious(AppendEntriesRequestProto request) {
        if (request.hasPreviousLog()
                || request.getEntriesCount() == 0
                || request.getEntries(0).getIndex() == 0) {
            return request;
        }
        long index = request.getEntries(0).getIndex() - 1;
        RaftLog log = division.getRaftLog();
        TermIndex previous =
                index == log.getLastCommittedIndex()
                        ? log.getTermIndex(index)
                        : TermIndex.valueOf(NO_TERM, index);
        // A last committed entry that is not in the log is the snapshot, which Ratis accepts.
        return previous == null
                ? request
                : request.toBuilder().setPreviousLog(previous.toProto()).build();
    }

    private AppendEntriesRequestProto withJoin(AppendEntriesRequestProto request) {
        return request.getInitializing()
                        && request.getEntriesList().stream().anyMatch(this::makesFullVoter)
                ? request.toBuilder().setInitializing(false).build()
                : request;
    }

    private boolean makesFullVoter(LogEntryProto entry) {
        RaftConfigurationProto members = entry.getConfigurationEntry();
        return members.getOldPeersCount() == 0
                && members.getPeersList().stream()
                        .anyMatch(voter -> voter.getId().equals(division.getId().toByteString()));
    }

    private static long lastIndex(AppendEntriesRequestProto request) {
        return request.getEntriesCount() == 0
                ? RaftLog.INVALID_LOG_INDEX
                : request.getEntriesList().getLast().getIndex();
    }

    @Override
    public CompletableFuture<ReadIndexReplyProto> readIndexAsync(ReadIndexRequestProto request) {
        throw new UnsupportedOperationException("the store has its own read index");
    }
}
