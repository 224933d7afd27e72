package io.leme.store.consensus.ratis.peer;

import java.util.Set;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/// Refuses Raft's calls from the members that a forced new cluster has left behind.
///
/// They have the same cluster id, and may still elect a leader among themselves. Ratis follows
/// every leader with a higher term, which would replace the log of the new cluster by its own.
record FormerMemberFilter(Set<Long> former) implements ServerInterceptor {
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        ServerCall.Listener<Q> served = next.startCall(call, headers);
        return former.isEmpty() ? served : new RefusingListener<>(served, call, former);
    }

    private static final class RefusingListener<Q> extends SimpleForwardingServerCallListener<Q> {
        private final ServerCall<Q, ?> call;
        private final Set<Long> former;
        private boolean refused;

        RefusingListener(ServerCall.Listener<Q> served, ServerCall<Q, ?> call, Set<Long> former) {
            super(served);
            this.call = call;
            this.former = former;
        }

        @Override
        public void onMessage(Q message) {
            if (refused) {
                return;
            }
            refused = CallerInterceptor.caller(message).filter(former::contains).isPresent();
            if (refused) {
                call.close(
                        Status.PERMISSION_DENIED.withDescription(
                                "the member has been permanently removed from the cluster"),
                        new Metadata());
            } else {
                super.onMessage(message);
            }
        }

        @Override
        public void onHalfClose() {
            if (!refused) {
                super.onHalfClose();
            }
        }
    }
}
