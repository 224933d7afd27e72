package org.apache.ratis.server.impl;

import java.io.IOException;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;

/// Votes for a member that doesn't know, or not for certain, that it has a vote.
///
/// A candidate asks all voters of the last configuration in *its* log. A learner that is being
/// promoted may lack that entry, and refuses with Ratis 3.3.0. If the leader ends at that moment
/// and this vote is needed, nobody can be elected ever again. So every member that is asked votes,
/// as in etcd's raft. That is safe: a member still gives one vote in a term, saves it before it
/// replies, and only votes for a log that is not behind its own.
///
/// The same holds for a voter that was away while the candidate was added. Ratis refuses candidates
/// that it doesn't know; here they get the vote if their log is ahead, which that of a removed
/// member is not.
///
/// Tests: `PromotionTest`, `EmptyLogTest`.
public final class LearnerVote {
    private final RaftServerImpl server;
    private final ServerState state;
    private final RequestVoteRequestProto request;
    private final RaftPeerId candidate;

    private LearnerVote(RaftServerImpl server, RequestVoteRequestProto request) {
        this.server = server;
        this.request = request;
        state = server.getState();
        candidate = RaftPeerId.valueOf(request.getServerRequest().getRequestorId());
    }

    /// @return the reply; empty when Ratis' own reply is right
    /// @throws IOException when the vote cannot be saved
    public static Optional<RequestVoteReplyProto> cast(
            RaftServer.Division division, RequestVoteRequestProto request) throws IOException {
        RaftServerImpl server = (RaftServerImpl) division;
        synchronized (server) {
            LearnerVote vote = new LearnerVote(server, request);
            return vote.isNeeded() ? Optional.of(vote.reply()) : Optional.empty();
        }
    }

    private boolean isNeeded() {
        RaftConfigurationImpl configuration = state.getRaftConf();
        if (configuration == null) {
            return false;
        }
        if (!configuration.containsInConf(candidate)) {
            return server.getInfo().isAlive()
                    && !server.getInfo().isLeader()
                    && compareToCandidate() < 0;
        }
        boolean learns = server.getInfo().getCurrentRole() == RaftPeerRole.LISTENER;
        // A member that was just added, or restarts during its promotion, stays in the state
        // STARTING until a leader tells its role. It may vote as soon as it is in the
        // configuration.
        boolean belongs =
                configuration.containsInConf(server.getId())
                        || configuration.containsInConf(server.getId(), RaftPeerRole.LISTENER);
        return switch (server.getInfo().getLifeCycleState()) {
            case RUNNING -> learns;
            case STARTING -> learns || belongs;
            default -> false;
        };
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
        return ServerProtoUtils.toRequestVoteReplyProto(
                candidate,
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

    /// Negative if the log of this member is behind.
    private int compareToCandidate() {
        TermIndex theirs = TermIndex.valueOf(request.getCandidateLastEntry());
        return ServerState.compareLog(state.getLastEntry(), theirs);
    }
}
