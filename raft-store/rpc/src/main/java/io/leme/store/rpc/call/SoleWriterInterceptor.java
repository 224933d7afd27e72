package io.leme.store.rpc.call;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.leme.store.error.StoreError;
import io.leme.wire.rpc.AlarmRequest;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.TxnRequest;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Lets only one client write: the one whose certificate has the configured common name. All others
/// may read and watch.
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
                    "lemepb.Top/Top",
                    "lemepb.Follow/Status",
                    "grpc.health.v1.Health/Check",
                    "grpc.health.v1.Health/List",
                    "grpc.health.v1.Health/Watch");

    /// Methods that change something or not, depending on the request.
    private static final Set<String> MIXED_METHODS =
            Set.of("etcdserverpb.KV/Txn", "etcdserverpb.Maintenance/Alarm");

    private static final Status REFUSED = Statuses.of(StoreError.PERMISSION_DENIED_ERROR);

    private final String writer;
    private final Function<ServerCall<?, ?>, Optional<String>> commonName;

    /// @param writer common name of the client that may write
    /// @param commonName finds the common name of a caller
    public SoleWriterInterceptor(
            String writer, Function<ServerCall<?, ?>, Optional<String>> commonName) {
        this.writer = writer;
        this.commonName = commonName;
    }

    @Override
    public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
            ServerCall<ReqT, RespT> call, Metadata metadata, ServerCallHandler<ReqT, RespT> next) {
        String method = call.getMethodDescriptor().getFullMethodName();
        if (READ_ONLY_METHODS.contains(method)
                || commonName.apply(call).filter(writer::equals).isPresent()) {
            return next.startCall(call, metadata);
        }
        if (MIXED_METHODS.contains(method)) {
            return new RefusingListener<>(
                    call, next.startCall(call, metadata), request -> !isWrite(request), REFUSED);
        }
        call.close(REFUSED, new Metadata());
        return new ServerCall.Listener<>() {};
    }

    private static boolean isWrite(@Nullable Object request) {
        return switch (request) {
            // Malformed, and answered as such.
            case null -> false;
            case TxnRequest txn -> isWrite(txn);
            case AlarmRequest alarm -> alarm.getAction() != AlarmRequest.AlarmAction.GET;
            default -> true;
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
