package io.leme.store.consensus.ratis.patch;

import java.io.IOException;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.EmptyLogVote;
import org.apache.ratis.server.impl.LeaderPreVote;
import org.apache.ratis.server.impl.LearnerVote;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Answers requests for votes where Ratis would wrongly refuse ([LearnerVote]), step down
/// ([LeaderPreVote]) or vote ([EmptyLogVote]), and lets no entries be appended during a vote
/// ([AppendSerializer]). Other calls pass.
///
/// Test: `PromotionTest`.
public final class VoteInterceptor implements ServerInterceptor {
    private static final Logger LOG = LoggerFactory.getLogger(VoteInterceptor.class);
    private static final String METHOD = "requestVote";

    private final AppendSerializer appends;
    private volatile RaftServer.@Nullable Division division;

    public VoteInterceptor(AppendSerializer appends) {
        this.appends = appends;
    }

    /// Called once, before the port opens.
    ///
    /// @param ofThisMember the one that votes
    public void connect(RaftServer.Division ofThisMember) {
        division = ofThisMember;
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        RaftServer.Division voter = division;
        if (voter == null || !METHOD.equals(call.getMethodDescriptor().getBareMethodName())) {
            return next.startCall(call, headers);
        }
        ServerCall<Q, R> vouching = new VouchingCall<>(call);
        return new VoteListener<>(next.startCall(vouching, headers), vouching, voter);
    }

    private static final class VouchingCall<Q, R> extends SimpleForwardingServerCall<Q, R> {
        private VouchingCall(ServerCall<Q, R> call) {
            super(call);
        }

        @Override
        @SuppressWarnings("unchecked") // the method's reply type
        public void sendMessage(R vote) {
            super.sendMessage((R) EmptyLogVote.vouchFor((RequestVoteReplyProto) vote));
        }
    }

    private final class VoteListener<Q, R> extends SimpleForwardingServerCallListener<Q> {
        private final ServerCall<Q, R> call;
        private final RaftServer.Division voter;
        private boolean replied;

        private VoteListener(
                ServerCall.Listener<Q> ratis, ServerCall<Q, R> call, RaftServer.Division voter) {
            super(ratis);
            this.call = call;
            this.voter = voter;
        }

        @Override
        public void onMessage(Q message) {
            var request = (RequestVoteRequestProto) message;
            // A leader may be writing entries without end.
            Optional<RequestVoteReplyProto> refusal =
                    LeaderPreVote.refuse(voter, request)
                            .or(() -> EmptyLogVote.withhold(voter, request));
            if (refusal.isPresent()) {
                reply(refusal.get());
                return;
            }
            appends.beginVote();
            try {
                LearnerVote.cast(voter, request)
                        .ifPresentOrElse(this::reply, () -> super.onMessage(message));
            } catch (IOException notSaved) {
                LOG.warn("a vote could not be kept: {}", notSaved.toString());
                replied = true;
                call.close(Status.INTERNAL.withCause(notSaved), new Metadata());
            } finally {
                appends.endVote();
            }
        }

        @SuppressWarnings("unchecked") // the method's reply type
        private void reply(Object vote) {
            replied = true;
            call.sendHeaders(new Metadata());
            call.sendMessage((R) vote);
            call.close(Status.OK, new Metadata());
        }

        /// Ratis votes in this method.
        @Override
        public void onHalfClose() {
            if (replied) {
                return;
            }
            appends.beginVote();
            try {
                super.onHalfClose();
            } finally {
                appends.endVote();
            }
        }
    }
}
