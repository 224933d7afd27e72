package org.apache.ratis.server.impl;

import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;

/// Refuses pre-votes for as long as this member leads.
///
/// Asked for one, a leader of Ratis compares the time of its followers' last replies with the
/// clock, and steps down if they are old. A leader that lacks processors has not read the newest
/// ones yet, so a single follower that lacks them too could depose it. Here the store's quorum
/// watchdog alone ends a leadership, and it allows for that. The others can elect a new leader
/// without the old one's vote.
///
/// Test: `LeaderPreVoteTest`.
public final class LeaderPreVote {
    private LeaderPreVote() {}

    /// @return the reply; empty when Ratis has to decide: about votes, and members that were
    ///   removed
    public static Optional<RequestVoteReplyProto> refuse(
            RaftServer.Division division, RequestVoteRequestProto request) {
        RaftServerImpl server = (RaftServerImpl) division;
        RaftPeerId candidate = RaftPeerId.valueOf(request.getServerRequest().getRequestorId());
        if (!request.getPreVote()
                || !server.getInfo().isLeader()
                || !server.getRaftConf().containsInConf(candidate)) {
            return Optional.empty();
        }
        return Optional.of(LearnerVote.replyTo(server, request, false));
    }
}
