package io.leme.store.rpc.call;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.leme.store.consensus.Health.Part;
import io.leme.store.consensus.Health.Verdict;
import io.leme.store.error.StoreError;
import java.util.Set;
import java.util.function.Supplier;

/// Refuses calls while this member has stepped aside, except those with which an operator examines
/// and mends it.
public final class StepAsideInterceptor implements ServerInterceptor {
    private static final Set<String> SERVED =
            Set.of("etcdserverpb.Maintenance", "grpc.health.v1.Health");
    private static final String AUTHENTICATE = "etcdserverpb.Auth/Authenticate";

    private final Supplier<Verdict> health;

    public StepAsideInterceptor(Supplier<Verdict> health) {
        this.health = health;
    }

    @Override
    public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
            ServerCall<ReqT, RespT> call, Metadata metadata, ServerCallHandler<ReqT, RespT> next) {
        Verdict verdict = health.get();
        if (!verdict.aside() || isServed(call.getMethodDescriptor(), verdict)) {
            return next.startCall(call, metadata);
        }
        call.close(Statuses.of(StoreError.STEPPED_ASIDE), new Metadata());
        return new ServerCall.Listener<>() {};
    }

    /// A login would wait for most sick members, but a full disk needs one for its defragmentation.
    private static boolean isServed(MethodDescriptor<?, ?> method, Verdict verdict) {
        return SERVED.contains(method.getServiceName())
                || (verdict.isSick(Part.SPACE) && method.getFullMethodName().equals(AUTHENTICATE));
    }
}
