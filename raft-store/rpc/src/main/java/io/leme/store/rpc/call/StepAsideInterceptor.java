package io.leme.store.rpc.call;

import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.leme.store.consensus.Health.Part;
import io.leme.store.consensus.Health.Verdict;
import io.leme.store.error.StoreError;
import java.net.SocketAddress;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Supplier;

/// Refuses calls while this member has stepped aside, except those with which an operator examines
/// and mends it.
public final class StepAsideInterceptor implements ServerInterceptor {
    private static final Set<String> SERVED =
            Set.of("etcdserverpb.Maintenance", "grpc.health.v1.Health");
    private static final String AUTHENTICATE = "etcdserverpb.Auth/Authenticate";

    private static final Set<String> LONG_CALLS =
            Set.of(
                    "etcdserverpb.Maintenance/Snapshot",
                    "etcdserverpb.Maintenance/Defragment",
                    "etcdserverpb.Maintenance/Hash",
                    "etcdserverpb.Maintenance/HashKV");

    private final Supplier<Verdict> health;

    /// The connections that have made one of the [#LONG_CALLS]. Each holds its own address, so an
    /// entry ends with it.
    private final Set<SocketAddress> operators =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    public StepAsideInterceptor(Supplier<Verdict> health) {
        this.health = health;
    }

    @Override
    public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
            ServerCall<ReqT, RespT> call, Metadata metadata, ServerCallHandler<ReqT, RespT> next) {
        if (LONG_CALLS.contains(call.getMethodDescriptor().getFullMethodName())) {
            SocketAddress client = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
            if (client != null) {
                operators.add(client);
            }
        }
        Verdict verdict = health.get();
        if (!verdict.aside() || isServed(call.getMethodDescriptor(), verdict)) {
            return next.startCall(call, metadata);
        }
        call.close(Statuses.of(StoreError.STEPPED_ASIDE), new Metadata());
        return new ServerCall.Listener<>() {};
    }

    /// Whether the connection from `client` may carry a backup or the like, and so must stay open.
    /// That outlasts the call, because closing a socket can discard what the client has not read.
    public boolean keepsOpen(SocketAddress client) {
        return operators.contains(client);
    }

    /// A login would wait for most sick members, but a full disk needs one for its defragmentation.
    private static boolean isServed(MethodDescriptor<?, ?> method, Verdict verdict) {
        return SERVED.contains(method.getServiceName())
                || (verdict.isSick(Part.SPACE) && method.getFullMethodName().equals(AUTHENTICATE));
    }
}
