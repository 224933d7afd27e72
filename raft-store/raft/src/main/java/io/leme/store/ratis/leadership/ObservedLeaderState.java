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

/// Ratis' leader state, with every reply of a follower also passed to [FollowerObserver], and with
/// corrected flags for new members ([InitializingFlag]).
final class ObservedLeaderState implements LeaderState {
    private final RaftServer.Division division;
    private final LeaderState delegate;
    private final LeaderTerm term;
    private final FollowerObserver observer;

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

    @Override
    public AppendEntriesRequestProto newAppendEntriesRequestProto(
            FollowerInfo follower, List<LogEntryProto> entries, TermIndex previous, long callId) {
        boolean initializing = InitializingFlag.isSet(division, delegate, follower);
        AppendEntriesRequestProto request =
                delegate.newAppendEntriesRequestProto(follower, entries, previous, callId);
        AppendEntriesRequestProto corrected =
                initializing && !request.getInitializing()
                        ? request.toBuilder().setInitializing(true).build()
                        : request;
        if (!entries.isEmpty()) {
            CommitRule.sendFlushNotices(division, term);
        }
        observer.roundTrips().sending(term, follower.getId(), corrected);
        return corrected;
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
        var _ = follower.updateCommitIndex(commitIndex);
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
