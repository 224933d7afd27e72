package org.apache.ratis.server.impl;

import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.RaftServer;

/// Lets the vote of a member with an empty log count, and has a member that may have lost its log
/// withhold its vote by itself ([io.leme.store.ratis.log.HistoryMarker]).
///
/// A candidate of Ratis that knows of a commit discards votes that name an empty log, so that two
/// members of three elect nobody if one of them is new. It counts votes that name no log at all. So
/// the voter vouches for its vote by leaving the log out: candidates of older releases count it
/// too, and the votes of older members, which withhold nothing, are still discarded.
///
/// Test: `EmptyLogTest`.
public final class EmptyLogVote {
    private EmptyLogVote() {}

    /// @return the refusal; empty when this member takes part in elections
    public static Optional<RequestVoteReplyProto> withhold(
            RaftServer.Division division, RequestVoteRequestProto request) {
        RaftServerImpl server = (RaftServerImpl) division;
        if (((ElectionTimers) server.getRole()).takesPart()) {
            return Optional.empty();
        }
        return Optional.of(LearnerVote.replyTo(server, request, false));
    }

    /// The reply in the form in which the candidate counts it.
    public static RequestVoteReplyProto vouchFor(RequestVoteReplyProto reply) {
        return reply.getServerReply().getSuccess() && reply.getLastEntry().getTerm() == 0
                ? reply.toBuilder().clearLastEntry().build()
                : reply;
    }
}
