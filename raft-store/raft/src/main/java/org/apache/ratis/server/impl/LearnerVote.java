package org.apache.ratis.server.impl;

import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.function.CheckedSupplier;
import org.jspecify.annotations.Nullable;

/// Votes for a member that doesn't know, or not for certain, that it has a vote.
///
/// A candidate asks all voters of the last configuration in *its* log. A learner that is being
/// promoted may lack that entry, and Ratis then refuses. If the leader ends at that moment and this
/// vote is needed, nobody can be elected ever again. So every member that is asked votes, as in
/// etcd's raft. That is safe: a member still gives one vote in a term, saves it before it replies,
/// and only votes for a log that is not behind the entry that it defends. For a voter that is its
/// last one, and for a member that joins or leaves it may be an earlier one.
///
/// The same holds for a voter that was away while the candidate was added. Ratis refuses candidates
/// that it doesn't know; here they get the vote if their log is ahead, which that of a removed
/// member is not.
///
/// Tests: `PromotionTest`, `EmptyLogTest`, `ChangingVotersTest`, and the model `votes.pml`.
public final class LearnerVote {
    /// The last entry that a candidate without entries names.
    private static final TermIndex EMPTY_LOG = TermIndex.valueOf(0, 0);

    private final RaftServerImpl server;
    private final ServerState state;
    private final RequestVoteRequestProto request;
    private final RaftPeerId candidate;
    private final TermIndex defended;

    private LearnerVote(
            RaftServerImpl server, RequestVoteRequestProto request, @Nullable TermIndex defended) {
        this.defended = Objects.requireNonNullElse(defended, EMPTY_LOG);
        this.server = server;
        this.request = request;
        state = server.getState();
        candidate = RaftPeerId.valueOf(request.getServerRequest().getRequestorId());
    }

    /// @param defended asked under the lock, of a member that is not a voter in both halves of its
    ///   configuration
    /// @return the reply; empty when Ratis' own reply is right
    /// @throws IOException when the vote cannot be saved
    public static Optional<RequestVoteReplyProto> cast(
            RaftServer.Division division,
            RequestVoteRequestProto request,
            CheckedSupplier<@Nullable TermIndex, IOException> defended)
            throws IOException {
        RaftServerImpl server = (RaftServerImpl) division;
        synchronized (server) {
            TermIndex own = isFullVoter(server) ? server.getState().getLastEntry() : defended.get();
            LearnerVote vote = new LearnerVote(server, request, own);
            return vote.isNeeded() ? Optional.of(vote.reply()) : Optional.empty();
        }
    }

    private boolean isNeeded() {
        DivisionInfo info = server.getInfo();
        if (!info.isAlive() || info.isLeader()) {
            return false;
        }
        if (!state.getRaftConf().containsInConf(candidate)) {
            return compareToCandidate() < 0;
        }
        // A member that was just added, or has restarted during a change, stays in the state
        // STARTING until a leader tells its role.
        return !isFullVoter(server)
                || info.getCurrentRole() == RaftPeerRole.LISTENER
                || info.getLifeCycleState() == LifeCycle.State.STARTING;
    }

    private static boolean isFullVoter(RaftServerImpl server) {
        return server.getRaftConf().containsInBothConfs(server.getId());
    }

    private RequestVoteReplyProto reply() throws IOException {
        long term = request.getCandidateTerm();
        boolean granted = mayVoteIn(term) && !hasLeader() && compareToCandidate() <= 0;
        if (!request.getPreVote()) {
            if (server.getInfo().isCandidate() && term > state.getCurrentTerm()) {
                var _ = server.changeToFollowerAndPersistMetadata(term, false, "a later candidate");
            }
            boolean later = state.updateCurrentTerm(term);
            if (granted) {
                state.grantVote(candidate);
            }
            if (later || granted) {
                state.persistMetadata();
            }
        }
        return replyTo(server, request, granted);
    }

    static RequestVoteReplyProto replyTo(
            RaftServerImpl server, RequestVoteRequestProto request, boolean granted) {
        ServerState state = server.getState();
        return ServerProtoUtils.toRequestVoteReplyProto(
                RaftPeerId.valueOf(request.getServerRequest().getRequestorId()),
                server.getMemberId(),
                granted,
                state.getCurrentTerm(),
                false,
                state.getLastEntry(),
                request.getServerRequest().getCallId());
    }

    private boolean mayVoteIn(long term) {
        if (request.getPreVote() || term > state.getCurrentTerm()) {
            return true;
        }
        RaftPeerId voted = state.getVotedFor();
        return term == state.getCurrentTerm() && (voted == null || voted.equals(candidate));
    }

    /// Whether the vote is refused because of a live leader: only a candidate of a later term may
    /// depose one.
    private boolean hasLeader() {
        RaftPeerId leader = state.getLeaderId();
        boolean ahead =
                !request.getPreVote() && request.getCandidateTerm() > state.getCurrentTerm();
        return !ahead
                && leader != null
                && !leader.equals(candidate)
                && server.getRole()
                        .getFollowerState()
                        .map(FollowerState::isCurrentLeaderValid)
                        .orElse(false);
    }

    /// Negative if the candidate's log is ahead of what this member defends.
    private int compareToCandidate() {
        TermIndex theirs = TermIndex.valueOf(request.getCandidateLastEntry());
        return ServerState.compareLog(defended, theirs);
    }
}
