package io.leme.store.rpc.call;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.leme.store.consensus.LeaderView;
import io.leme.store.error.StoreError;

/// Refuses calls whose client requires a leader (metadata `hasleader: true`) while there is none.
/// The requirement is also kept in the call's context for streams, which may outlive the leader.
public final class RequireLeaderInterceptor implements ServerInterceptor {
    private static final Metadata.Key<String> HAS_LEADER =
            Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);
    private static final Context.Key<Boolean> REQUIRED =
            Context.keyWithDefault("require leader", false);

    private final LeaderView leadership;

    public RequireLeaderInterceptor(LeaderView leadership) {
        this.leadership = leadership;
    }

    public static boolean appliesToCurrentCall() {
        return REQUIRED.get();
    }

    /// Passes the requirement of the current stream on to a call that is made for it.
    static void forward(Metadata headers) {
        if (appliesToCurrentCall()) {
            headers.put(HAS_LEADER, "true");
        }
    }

    @Override
    public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
            ServerCall<ReqT, RespT> call, Metadata metadata, ServerCallHandler<ReqT, RespT> next) {
        if (!"true".equals(metadata.get(HAS_LEADER))) {
            return next.startCall(call, metadata);
        }
        if (leadership.leader().isEmpty()) {
            call.close(Statuses.of(StoreError.NO_LEADER), new Metadata());
            return new ServerCall.Listener<>() {};
        }
        if (call.getMethodDescriptor().getType().serverSendsOneMessage()) {
            return next.startCall(call, metadata);
        }
        return Contexts.interceptCall(
                Context.current().withValue(REQUIRED, true), call, metadata, next);
    }
}
