package io.leme.store.follow;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.leme.store.command.Fence;
import io.leme.store.command.MemberAlarm;
import io.leme.store.error.StoreError;
import io.leme.store.rpc.top.CallOrigin;
import io.leme.wire.follow.FollowGrpc;
import io.leme.wire.follow.FollowStatus;
import io.leme.wire.follow.FollowStatusRequest;
import io.leme.wire.rpc.AlarmRequest;
import io.leme.wire.rpc.AlarmType;
import io.leme.wire.rpc.AuthGrpc;
import io.leme.wire.rpc.AuthStatusRequest;
import io.leme.wire.rpc.AuthStatusResponse;
import io.leme.wire.rpc.ClusterGrpc;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.LeaseRevokeRequest;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.MemberListRequest;
import io.leme.wire.rpc.MemberListResponse;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.StatusRequest;
import io.leme.wire.rpc.StatusResponse;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/// Blocking calls to one member of the source, which fail with [StatusRuntimeException].
/// Thread-safe.
final class SourceMember implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(3);

    /// As both ends of a range.
    static final ByteString ALL_KEYS = ByteString.copyFromUtf8("\0");

    private static final int MAX_RESPONSE_BYTES = 64 << 20;
    private static final int READ_ATTEMPTS = 10;
    private static final Duration RETRY_PAUSE = Duration.ofMillis(100);
    private static final RangeRequest ONE_KEY =
            RangeRequest.newBuilder().setKey(ALL_KEYS).setCountOnly(true).build();

    private final URI endpoint;
    private final SourceNetwork network;
    private final Waits pauses;
    private final SourceNetwork.Connection connection;
    private final AtomicLong logins = new AtomicLong();
    private final ReentrantLock loginLock = new ReentrantLock();

    /// Connects with the first call.
    SourceMember(SourceNetwork network, Waits pauses, URI endpoint) {
        this.network = network;
        this.pauses = pauses;
        this.endpoint = endpoint;
        try {
            connection = network.connect(endpoint);
        } catch (IOException unusable) {
            throw new FollowException(String.valueOf(unusable.getMessage()));
        }
    }

    URI endpoint() {
        return endpoint;
    }

    /// With the token of the last call.
    Channel channel() {
        return connection.channel();
    }

    /// Sends the request again only if the source has refused the token, before it did anything.
    <Q, A> A call(MethodDescriptor<Q, A> method, Q request, Duration timeout) {
        if (logins.get() == 0) {
            logIn(0);
        }
        long login = logins.get();
        try {
            return send(method, request, timeout);
        } catch (StatusRuntimeException refused) {
            if (!needsLogin(refused)) {
                throw refused;
            }
            logIn(login);
            return send(method, request, timeout);
        }
    }

    private <Q, A> A send(MethodDescriptor<Q, A> method, Q request, Duration timeout) {
        CallOptions options =
                CallOptions.DEFAULT
                        .withDeadline(network.deadlineAfter(timeout))
                        .withMaxInboundMessageSize(MAX_RESPONSE_BYTES);
        return ClientCalls.blockingUnaryCall(
                CallOrigin.inCurrentSpace(channel()), method, options, request);
    }

    private void logIn(long outdated) {
        loginLock.lock();
        try {
            if (logins.get() == outdated) {
                connection.logIn();
                logins.incrementAndGet();
            }
        } finally {
            loginLock.unlock();
        }
    }

    /// For a call that may be repeated, which it is if the source was electing a leader.
    <Q, A> A read(MethodDescriptor<Q, A> method, Q request) {
        for (int attempt = 1; ; attempt++) {
            try {
                return call(method, request, TIMEOUT);
            } catch (StatusRuntimeException failure) {
                if (attempt == READ_ATTEMPTS || !isTransient(failure) || !isResponse(failure)) {
                    throw failure;
                }
                pauses.until(() -> false, RETRY_PAUSE);
            }
        }
    }

    /// Of a linearizable read, after which this member has applied all earlier writes.
    ResponseHeader header() {
        return read(KVGrpc.getRangeMethod(), ONE_KEY).getHeader();
    }

    /// Reads linearizably, because a grpc-proxy answers other reads from its cache.
    boolean isCompacted(long revision) {
        try {
            read(KVGrpc.getRangeMethod(), ONE_KEY.toBuilder().setRevision(revision).build());
            return false;
        } catch (StatusRuntimeException refused) {
            if (is(refused, StoreError.COMPACTED)) {
                return true;
            }
            throw refused;
        }
    }

    StatusResponse status() {
        return read(MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance());
    }

    /// As this member knows them, also without a quorum.
    MemberListResponse members() {
        return read(ClusterGrpc.getMemberListMethod(), MemberListRequest.getDefaultInstance());
    }

    /// Tries a write that can't have an effect, because no lease has the id 0.
    boolean refusesWrites() {
        try {
            read(LeaseGrpc.getLeaseRevokeMethod(), LeaseRevokeRequest.getDefaultInstance());
            return false;
        } catch (StatusRuntimeException refused) {
            if (isTransient(refused)) {
                throw refused;
            }
            return is(refused, StoreError.CORRUPT);
        }
    }

    AuthStatusResponse authStatus() {
        return read(AuthGrpc.getAuthStatusMethod(), AuthStatusRequest.getDefaultInstance());
    }

    /// The default instance for an etcd.
    FollowStatus followStatus() {
        try {
            return read(FollowGrpc.getStatusMethod(), FollowStatusRequest.getDefaultInstance());
        } catch (StatusRuntimeException refused) {
            if (refused.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
                return FollowStatus.getDefaultInstance();
            }
            throw refused;
        }
    }

    List<MemberAlarm> alarms() {
        return read(MaintenanceGrpc.getAlarmMethod(), AlarmRequest.getDefaultInstance())
                .getAlarmsList()
                .stream()
                .map(alarm ->
                        new MemberAlarm(
                                alarm.getMemberID(),
                                alarm.getAlarm() == AlarmType.NOSPACE
                                        ? MemberAlarm.Kind.NO_SPACE
                                        : MemberAlarm.Kind.CORRUPT))
                .toList();
    }

    void raise(Fence fence) {
        switchAlarm(fence.id(), AlarmRequest.AlarmAction.ACTIVATE);
    }

    /// Removes the fences of all attempts up to `aborted`.
    void remove(Fence aborted) {
        alarms().stream()
                .filter(aborted::covers)
                .forEach(alarm -> switchAlarm(alarm.member(), AlarmRequest.AlarmAction.DEACTIVATE));
    }

    private void switchAlarm(long id, AlarmRequest.AlarmAction action) {
        read(
                MaintenanceGrpc.getAlarmMethod(),
                AlarmRequest.newBuilder()
                        .setAction(action)
                        .setMemberID(id)
                        .setAlarm(AlarmType.CORRUPT)
                        .build());
    }

    static boolean is(StatusRuntimeException failure, StoreError... errors) {
        return Stream.of(errors)
                .anyMatch(error -> error.text().equals(failure.getStatus().getDescription()));
    }

    static boolean needsLogin(StatusRuntimeException refused) {
        return is(
                refused,
                StoreError.INVALID_AUTH_TOKEN,
                StoreError.AUTH_OLD_REVISION,
                StoreError.USER_EMPTY);
    }

    /// False for a failure of the connection, or a timeout on this side.
    static boolean isResponse(StatusRuntimeException failure) {
        return !isTransient(failure)
                || String.valueOf(failure.getStatus().getDescription()).startsWith("etcdserver: ");
    }

    static boolean isTransient(StatusRuntimeException failure) {
        return switch (failure.getStatus().getCode()) {
            case UNAVAILABLE, DEADLINE_EXCEEDED, CANCELLED, INTERNAL -> true;
            // The source may have done what was asked, but its response was too large.
            case RESOURCE_EXHAUSTED ->
                    String.valueOf(failure.getMessage()).contains("gRPC message exceeds");
            default -> failure.getCause() != null;
        };
    }

    @Override
    public void close() {
        connection.close();
    }
}
