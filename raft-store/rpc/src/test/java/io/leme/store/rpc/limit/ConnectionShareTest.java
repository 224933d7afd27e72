package io.leme.store.rpc.limit;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.BindableService;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import io.leme.store.base.BytePool;
import io.leme.store.rpc.call.LoopbackServer;
import io.leme.wire.rpc.AuthGrpc;
import io.leme.wire.rpc.AuthenticateRequest;
import io.leme.wire.rpc.AuthenticateResponse;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.SnapshotRequest;
import io.leme.wire.rpc.SnapshotResponse;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// The calls pass the in-process transport, as those of the JSON gateway do.
class ConnectionShareTest {
    private final ConnectionShare greedy = new ConnectionShare(Runnable::run, () -> false);
    private final ConnectionShare other = new ConnectionShare(Runnable::run, () -> false);
    private final BytePool pool = new BytePool(30 << 20);
    private final List<StreamObserver<?>> started = new ArrayList<>();
    private final LoopbackServer server =
            LoopbackServer.open(
                    Stream.<BindableService>of(new Logins(), new Snapshots(), new Ranges())
                            .map(service -> SharedMethods.of(service.bindService()))
                            .toList(),
                    List.of(),
                    1 << 20);

    private final class Logins extends AuthGrpc.AuthImplBase {
        @Override
        public void authenticate(
                AuthenticateRequest request, StreamObserver<AuthenticateResponse> observer) {
            started.add(observer);
        }
    }

    private final class Snapshots extends MaintenanceGrpc.MaintenanceImplBase {
        @Override
        public void snapshot(SnapshotRequest request, StreamObserver<SnapshotResponse> observer) {
            started.add(observer);
        }
    }

    private final class Ranges extends KVGrpc.KVImplBase {
        @Override
        public void range(RangeRequest request, StreamObserver<RangeResponse> observer) {
            if (ConnectionShare.of(pool).newClaim().tryGrow(1 << 20)) {
                started.add(observer);
            }
        }
    }

    static Stream<Arguments> shares() {
        return Stream.of(
                Arguments.of(AuthGrpc.getAuthenticateMethod(), 4),
                Arguments.of(MaintenanceGrpc.getSnapshotMethod(), 1),
                Arguments.of(KVGrpc.getRangeMethod(), 20));
    }

    @AfterEach
    void close() {
        server.close();
    }

    @ParameterizedTest
    @MethodSource("shares")
    void oneConnectionLeavesRoomForAnother(MethodDescriptor<?, ?> method, int share) {
        for (int i = 0; i < 40; i++) {
            call(greedy, method);
        }
        assertThat(started).hasSize(share);

        call(other, method);

        assertThat(started).hasSize(share + 1);
    }

    @Test
    void aCancelledCallKeepsItsTurnUntilItsWorkEndsOrNeverStarts() {
        var method = MaintenanceGrpc.getSnapshotMethod();
        call(greedy, method).cancel("while it runs", null);
        call(greedy, method).cancel("while it waits", null);
        call(greedy, method);
        assertThat(started).hasSize(1);

        started.getLast().onCompleted();
        started.getLast().onCompleted();

        assertThat(started).hasSize(2);
    }

    @Test
    void smallRequestsOfOneConnectionLeaveRoomForALargeOneOfAnother() {
        BytePool.Share share = pool.newShare();
        long admitted =
                Stream.generate(share::newClaim)
                        .limit(1000)
                        .filter(claim -> claim.tryGrow(BytePool.SMALL_BYTES))
                        .count();

        assertThat(admitted).isEqualTo(400);
        assertThat(pool.newShare().newClaim().tryGrow(5 << 20)).isTrue();
    }

    private <ReqT, RespT> ClientCall<ReqT, RespT> call(
            ConnectionShare connection, MethodDescriptor<ReqT, RespT> method) {
        ClientCall<ReqT, RespT> call = server.channel().newCall(method, CallOptions.DEFAULT);
        connection.run(() -> call.start(new ClientCall.Listener<>() {}, new Metadata()));
        call.sendMessage(method.parseRequest(InputStream.nullInputStream()));
        call.halfClose();
        return call;
    }
}
