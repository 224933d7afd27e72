package io.leme.store.consensus.ratis.peer;

import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/// Tells [PeerTraffic] who makes a call of Ratis: its first message names the caller.
record CallerInterceptor(PeerTraffic traffic) implements ServerInterceptor {
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        ServerCall.Listener<Q> served = next.startCall(call, headers);
        return PeerTraffic.incoming()
                .filter(incoming -> incoming.caller().isEmpty())
                .<ServerCall.Listener<Q>>map(
                        incoming -> new FirstMessageListener<>(served, incoming, traffic))
                .orElse(served);
    }

    /// The sender and the recipient of a message of Ratis; empty for other messages.
    static Optional<RaftRpcRequestProto> header(Object message) {
        return switch (message) {
            case AppendEntriesRequestProto append -> Optional.of(append.getServerRequest());
            case RequestVoteRequestProto vote -> Optional.of(vote.getServerRequest());
            case InstallSnapshotRequestProto install -> Optional.of(install.getServerRequest());
            case StartLeaderElectionRequestProto election ->
                    Optional.of(election.getServerRequest());
            default -> Optional.empty();
        };
    }

    static Optional<Long> caller(RaftRpcRequestProto header) {
        return PeerTraffic.parseMember(header.getRequestorId().toStringUtf8());
    }

    private static final class FirstMessageListener<Q>
            extends SimpleForwardingServerCallListener<Q> {
        private final PeerTraffic.Incoming incoming;
        private final PeerTraffic traffic;
        private boolean seen;

        private FirstMessageListener(
                ServerCall.Listener<Q> served, PeerTraffic.Incoming incoming, PeerTraffic traffic) {
            super(served);
            this.incoming = incoming;
            this.traffic = traffic;
        }

        @Override
        public void onMessage(Q message) {
            if (!seen) {
                seen = true;
                header(message)
                        .flatMap(CallerInterceptor::caller)
                        .flatMap(traffic::ofKnown)
                        .ifPresent(incoming::setCaller);
            }
            super.onMessage(message);
        }
    }
}
