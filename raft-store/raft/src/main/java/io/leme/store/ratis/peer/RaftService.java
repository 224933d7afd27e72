package io.leme.store.ratis.peer;

import io.leme.store.error.GrpcCode;
import io.leme.store.ratis.replication.AppendSerializer;
import io.leme.store.ratis.replication.RaftCallFilter;
import io.leme.store.ratis.transport.OutboundMessage;
import io.leme.store.ratis.transport.PeerStream;
import io.leme.store.ratis.transport.RatisMessages;
import io.leme.store.ratis.transport.StreamException;
import io.leme.store.ratis.transport.StreamListener;
import java.io.IOException;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.EmptyLogVote;
import org.apache.ratis.server.impl.LeaderPreVote;
import org.apache.ratis.server.impl.LearnerVote;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.util.function.CheckedFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Serves Ratis' calls with one reply: votes, leadership transfers and notifications of snapshots.
/// Each gets a thread, because it may wait for threads that have to end.
///
/// Answers requests for votes itself where Ratis would wrongly refuse ([LearnerVote]), step down
/// ([LeaderPreVote]) or vote ([EmptyLogVote]), and lets no entries be appended during a vote
/// ([AppendSerializer]).
///
/// Test: `PromotionTest`.
record RaftService(RaftServer.Division division, RaftCallFilter filter, AppendSerializer appends) {
    private static final Logger LOG = LoggerFactory.getLogger(RaftService.class);

    StreamListener requestVote(PeerStream stream) {
        return serve(
                stream,
                message -> {
                    RequestVoteRequestProto request =
                            RatisMessages.parse(RequestVoteRequestProto.parser(), message);
                    filter.admitCandidate(
                            request.getServerRequest(), request.getCandidateTerm(), stream);
                    return EmptyLogVote.vouchFor(vote(request));
                });
    }

    StreamListener startElection(PeerStream stream) {
        return serve(
                stream,
                message -> {
                    StartLeaderElectionRequestProto request =
                            RatisMessages.parse(StartLeaderElectionRequestProto.parser(), message);
                    filter.admitLeader(
                            request.getServerRequest(),
                            request.getLeaderLastEntry().getTerm(),
                            stream);
                    return division.getRaftServer().startLeaderElection(request);
                });
    }

    StreamListener installSnapshot(PeerStream stream) {
        return serve(
                stream,
                message -> {
                    InstallSnapshotRequestProto request =
                            RatisMessages.parse(InstallSnapshotRequestProto.parser(), message);
                    filter.admitLeader(request.getServerRequest(), request.getLeaderTerm(), stream);
                    return notifyOfSnapshot(request);
                });
    }

    /// Takes a turn as a vote does, because Ratis replaces and saves the configuration without a
    /// lock.
    private InstallSnapshotReplyProto notifyOfSnapshot(InstallSnapshotRequestProto request)
            throws IOException {
        appends.beginVote();
        try {
            return division.getRaftServer()
                    .installSnapshot(LateNotification.corrected(division, request));
        } finally {
            appends.endVote();
        }
    }

    private RequestVoteReplyProto vote(RequestVoteRequestProto request) throws IOException {
        // Before the turn is taken, because a leader may be writing entries without end.
        Optional<RequestVoteReplyProto> refusal =
                LeaderPreVote.refuse(division, request)
                        .or(() -> EmptyLogVote.withhold(division, request));
        if (refusal.isPresent()) {
            return refusal.get();
        }
        appends.beginVote();
        try {
            Optional<RequestVoteReplyProto> own = castOwn(request);
            return own.isPresent() ? own.get() : division.getRaftServer().requestVote(request);
        } finally {
            appends.endVote();
        }
    }

    private Optional<RequestVoteReplyProto> castOwn(RequestVoteRequestProto request)
            throws IOException {
        try {
            return LearnerVote.cast(division, request, () -> DefendedEntry.of(division));
        } catch (IOException notSaved) {
            LOG.warn("cannot save a vote: {}", notSaved.toString());
            throw notSaved;
        }
    }

    private static StreamListener serve(
            PeerStream stream, CheckedFunction<byte[], MessageLite, IOException> handler) {
        return new SingleRequest(
                stream,
                request ->
                        stream.offload(
                                "raft-peer-call",
                                () -> {
                                    try {
                                        stream.send(OutboundMessage.of(handler.apply(request)));
                                        stream.complete();
                                    } catch (IOException failed) {
                                        throw new StreamException(GrpcCode.INTERNAL, failed);
                                    }
                                }));
    }
}
