package io.leme.store.consensus.ratis.peer;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/// Notices when the last stream breaks on which the leader of a term sends entries or heartbeats. A
/// stream that the leader completes is no sign of its end.
///
/// Threads: the event loops.
final class LeaderStreams implements ServerInterceptor {
    private static final String METHOD = "appendEntries";
    private static final long NO_MESSAGE = -1;

    private final LongConsumer broken;
    private final Set<StreamListener<?>> open = ConcurrentHashMap.newKeySet();

    /// @param broken gets the term of the leader
    LeaderStreams(LongConsumer broken) {
        this.broken = broken;
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        ServerCall.Listener<Q> ratis = next.startCall(call, headers);
        if (!METHOD.equals(call.getMethodDescriptor().getBareMethodName())) {
            return ratis;
        }
        var listener = new StreamListener<>(ratis);
        open.add(listener);
        return listener;
    }

    private final class StreamListener<Q> extends SimpleForwardingServerCallListener<Q> {
        private volatile long term = NO_MESSAGE;

        private StreamListener(ServerCall.Listener<Q> ratis) {
            super(ratis);
        }

        @Override
        public void onMessage(Q message) {
            term = ((AppendEntriesRequestProto) message).getLeaderTerm();
            super.onMessage(message);
        }

        @Override
        public void onComplete() {
            open.remove(this);
            super.onComplete();
        }

        @Override
        public void onCancel() {
            open.remove(this);
            if (term != NO_MESSAGE && open.stream().noneMatch(other -> other.term == term)) {
                broken.accept(term);
            }
            super.onCancel();
        }
    }
}
