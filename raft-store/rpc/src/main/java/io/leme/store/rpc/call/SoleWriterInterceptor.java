package io.leme.store.rpc.call;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.leme.store.error.StoreError;
import io.leme.wire.rpc.AlarmRequest;
import io.leme.wire.rpc.AlarmRequest.AlarmAction;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.TxnRequest;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Lets only one client write: the one whose certificate has the configured common name. All others
/// may read and watch, and an operator may also maintain the cluster.
public final class SoleWriterInterceptor implements ServerInterceptor {
    /// Methods that change nothing. All others are refused, also ones that are added later.
    private static final Set<String> READ_ONLY_METHODS =
            Set.of(
                    "etcdserverpb.KV/Range",
                    "etcdserverpb.KV/RangeStream",
                    "etcdserverpb.Watch/Watch",
                    "etcdserverpb.Lease/LeaseTimeToLive",
                    "etcdserverpb.Lease/LeaseLeases",
                    "etcdserverpb.Cluster/MemberList",
                    "etcdserverpb.Maintenance/Status",
                    "etcdserverpb.Maintenance/Hash",
                    "etcdserverpb.Maintenance/HashKV",
                    "etcdserverpb.Auth/AuthStatus",
                    "etcdserverpb.Auth/Authenticate",
                    "v3electionpb.Election/Leader",
                    "v3electionpb.Election/Observe",
                    "lemepb.History/Locate",
                    "lemepb.History/Changes",
                    "lemepb.Spaces/Usage",
                    "lemepb.Top/Top",
                    "lemepb.Follow/Status",
                    "grpc.reflection.v1.ServerReflection/ServerReflectionInfo",
                    "grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo",
                    "grpc.health.v1.Health/Check",
                    "grpc.health.v1.Health/List",
                    "grpc.health.v1.Health/Watch");

    /// Methods that change something or not, depending on the request.
    private static final Set<String> MIXED_METHODS =
            Set.of("etcdserverpb.KV/Txn", "etcdserverpb.Maintenance/Alarm");

    private static final Set<String> OPERATOR_METHODS =
            Set.of(
                    "etcdserverpb.Maintenance/Snapshot",
                    "etcdserverpb.Maintenance/Defragment",
                    "etcdserverpb.Maintenance/MoveLeader",
                    "etcdserverpb.Cluster/MemberAdd",
                    "etcdserverpb.Cluster/MemberRemove",
                    "etcdserverpb.Cluster/MemberUpdate",
                    "etcdserverpb.Cluster/MemberPromote",
                    "lemepb.Follow/Promote");

    private final String writer;
    private final Optional<String> operator;
    private final Function<ServerCall<?, ?>, Optional<String>> commonName;
    private final Status refused;

    /// @param writer common name of the client that may write
    /// @param commonName finds the common name of a caller
    public SoleWriterInterceptor(
            String writer,
            Optional<String> operator,
            Function<ServerCall<?, ?>, Optional<String>> commonName) {
        this.writer = writer;
        this.operator = operator;
        this.commonName = commonName;
        // Begins with etcd's text, which scripts and the Java client look for.
        Status denied = Statuses.of(StoreError.PERMISSION_DENIED_ERROR);
        String others = operator.map("; that of %s may maintain the cluster"::formatted).orElse("");
        refused =
                denied.withDescription(
                        "%s: only the certificate of %s may write%s"
                                .formatted(denied.getDescription(), writer, others));
    }

    @Override
    public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
            ServerCall<ReqT, RespT> call, Metadata metadata, ServerCallHandler<ReqT, RespT> next) {
        String method = call.getMethodDescriptor().getFullMethodName();
        if (READ_ONLY_METHODS.contains(method)
                || commonName.apply(call).filter(writer::equals).isPresent()) {
            return next.startCall(call, metadata);
        }
        boolean isOperator = operator.isPresent() && operator.equals(commonName.apply(call));
        if (isOperator && OPERATOR_METHODS.contains(method)) {
            return next.startCall(call, metadata);
        }
        if (MIXED_METHODS.contains(method)) {
            return new RefusingListener<>(
                    call,
                    next.startCall(call, metadata),
                    request -> isAllowed(request, isOperator),
                    refused);
        }
        call.close(refused, new Metadata());
        return new ServerCall.Listener<>() {};
    }

    private static boolean isAllowed(@Nullable Object request, boolean isOperator) {
        return switch (request) {
            // Malformed, and answered as such.
            case null -> true;
            case TxnRequest txn -> !isWrite(txn);
            case AlarmRequest alarm ->
                    alarm.getAction() == AlarmAction.GET
                            || (isOperator && alarm.getAction() == AlarmAction.DEACTIVATE);
            default -> false;
        };
    }

    private static boolean isWrite(TxnRequest txn) {
        return txn.getSuccessList().stream().anyMatch(SoleWriterInterceptor::isWrite)
                || txn.getFailureList().stream().anyMatch(SoleWriterInterceptor::isWrite);
    }

    private static boolean isWrite(RequestOp operation) {
        return switch (operation.getRequestCase()) {
            case REQUEST_RANGE, REQUEST_NOT_SET -> false;
            case REQUEST_PUT, REQUEST_DELETE_RANGE -> true;
            case REQUEST_TXN -> isWrite(operation.getRequestTxn());
        };
    }
}
