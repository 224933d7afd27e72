package io.leme.store.rpc.call;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.leme.store.error.StoreError;
import io.leme.store.service.cluster.Members;
import io.leme.wire.rpc.RangeRequest;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Limits a learner to the calls that etcd's learners serve: status, serializable reads, snapshots
/// and health checks. All others are refused.
public final class LearnerInterceptor implements ServerInterceptor {
    private static final Set<String> SERVED =
            Set.of(
                    "etcdserverpb.Maintenance/Status",
                    "etcdserverpb.Maintenance/Snapshot",
                    "grpc.health.v1.Health/Check",
                    "grpc.health.v1.Health/List",
                    "grpc.health.v1.Health/Watch");

    private static final String RANGE = "etcdserverpb.KV/Range";
    private static final Status REFUSED = Statuses.of(StoreError.NOT_FOR_LEARNERS);

    private final Members members;

    public LearnerInterceptor(Members members) {
        this.members = members;
    }

    @Override
    public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
            ServerCall<ReqT, RespT> call, Metadata metadata, ServerCallHandler<ReqT, RespT> next) {
        String method = call.getMethodDescriptor().getFullMethodName();
        if (!members.isLearner() || SERVED.contains(method)) {
            return next.startCall(call, metadata);
        }
        if (method.equals(RANGE)) {
            return new RefusingListener<>(
                    call,
                    next.startCall(call, metadata),
                    LearnerInterceptor::isSerializable,
                    REFUSED);
        }
        call.close(REFUSED, new Metadata());
        return new ServerCall.Listener<>() {};
    }

    private static boolean isSerializable(@Nullable Object request) {
        return request instanceof RangeRequest range && range.getSerializable();
    }
}
