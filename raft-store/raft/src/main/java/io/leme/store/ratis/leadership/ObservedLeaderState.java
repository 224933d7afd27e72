package io.leme.store.ratis.leadership;

import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.InitializingFlag;
import org.apache.ratis.server.impl.TransferControl;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/// Ratis' leader state, with every reply of a follower also passed to [FollowerObserver], and with
/// corrected flags for new members ([InitializingFlag]).
final class ObservedLeaderState implements LeaderState {
    private final RaftServer.Division division;
    private final LeaderState delegate;
    private final LeaderTerm term;
    private final FollowerObserver observer;

    /// A message of Ratis, for its sender, recipient and term. An instance serves one appender,
    /// whose lock guards this.
    private @Nullable AppendEntriesRequestProto knownTemplate;

    ObservedLeaderState(
            RaftServer.Division division,
            LeaderState delegate,
            LeaderTerm term,
            FollowerObserver observer) {
        this.division = division;
        this.delegate = delegate;
        this.term = term;
        this.observer = observer;
    }

    @Override
    public void onAppendEntriesReply(LogAppender appender, AppendEntriesReplyProto reply) {
        delegate.onAppendEntriesReply(appender, reply);
        if (reply.getResult() != AppendResult.NOT_LEADER) {
            countCommitted(appender.getFollower(), reply.getFollowerCommit());
        }
        observer.replied(term, appender, reply);
    }

    /// Counts the entries that a follower has committed by itself as acknowledged. If their
    /// acknowledgement was lost it would never come again, because Ratis refuses entries that it
    /// has committed.
    private void countCommitted(FollowerInfo follower, long index) {
        if (index <= term.noticedIndex()
                && index > follower.getMatchIndex()
                && index > division.getRaftLog().getLastCommittedIndex()
                && follower.updateMatchIndex(index)) {
            follower.updateNextIndex(index + 1);
            onFollowerSuccessAppendEntries(follower);
        }
    }

    @Override
    public void restart(LogAppender appender) {
        term.remove(appender);
        delegate.restart(appender);
    }

    /// Leaves out the addresses and commit indexes of all members, which Ratis adds for its
    /// clients.
    @Override
    public AppendEntriesRequestProto newAppendEntriesRequestProto(
            FollowerInfo follower,
            List<LogEntryProto> entries,
            @Nullable TermIndex previous,
            long callId) {
        boolean initializing =
                InitializingFlag.isSet(division, delegate, follower)
                        || delegate.isFollowerBootstrapping(follower);
        AppendEntriesRequestProto template = knownTemplate;
        if (template == null) {
            template = delegate.newAppendEntriesRequestProto(follower, List.of(), null, callId);
            knownTemplate = template;
        }
        // The follower's log is known to match only this far.
        long checked = (previous == null ? 0 : previous.getIndex()) + entries.size();
        var builder =
                AppendEntriesRequestProto.newBuilder()
                        .setServerRequest(template.getServerRequest().toBuilder().setCallId(callId))
                        .setLeaderTerm(template.getLeaderTerm())
                        .setLeaderCommit(
                                Math.min(division.getRaftLog().getLastCommittedIndex(), checked))
                        .setInitializing(initializing)
                        .addAllEntries(entries);
        if (previous != null) {
            builder.setPreviousLog(previous.toProto());
        }
        AppendEntriesRequestProto request = builder.build();
        if (!entries.isEmpty()) {
            CommitRule.sendFlushNotices(division, term);
        }
        observer.roundTrips().sending(term, follower.getId(), request);
        return request;
    }

    @Override
    public void checkHealth(FollowerInfo follower) {
        delegate.checkHealth(follower);
    }

    @Override
    public boolean onFollowerTerm(FollowerInfo follower, long followerTerm) {
        return delegate.onFollowerTerm(follower, followerTerm);
    }

    @Override
    public void onFollowerCommitIndex(FollowerInfo follower, long commitIndex) {
        // Ratis would also wake all appenders and the callers that wait for followers to commit, of
        // which there are none.
        if (commitIndex > follower.getCommitIndex()) {
            var _ = follower.updateCommitIndex(commitIndex);
        }
    }

    @Override
    public void onFollowerSuccessAppendEntries(FollowerInfo follower) {
        if (delegate.isFollowerBootstrapping(follower) || !CommitRule.apply(division, term)) {
            delegate.onFollowerSuccessAppendEntries(follower);
            return;
        }
        TransferControl.requestElection(division, follower);
        observer.sendCommitIndex();
    }

    @Override
    public boolean isFollowerBootstrapping(FollowerInfo follower) {
        return delegate.isFollowerBootstrapping(follower);
    }
}
