package io.leme.store.rpc.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.rpc.call.LoopbackServer;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.LeaseKeepAliveRequest;
import io.leme.wire.rpc.LeaseKeepAliveResponse;
import io.leme.wire.rpc.ResponseHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// A client in the same process: what it has not asked for is not on its way to it.
class LeaseKeepAliveStreamTest {
    private static final long LATE = 404;

    private final List<Long> renewed = new ArrayList<>();
    private final List<Long> answered = new ArrayList<>();
    private final CompletableFuture<Long> late = new CompletableFuture<>();
    private final List<Runnable> afterReorderDelay = new ArrayList<>();
    private final CompletableFuture<Status> closed = new CompletableFuture<>();

    @AutoClose
    private final LoopbackServer member =
            LoopbackServer.open(List.of(new Renewing().bindService()), List.of(), 1024);

    @Test
    void requestsWaitWhileTheClientDoesNotReadTheAnswers() {
        ClientCall<LeaseKeepAliveRequest, LeaseKeepAliveResponse> call =
                member.channel().newCall(LeaseGrpc.getLeaseKeepAliveMethod(), CallOptions.DEFAULT);
        call.start(new ClientCall.Listener<>() {}, new Metadata());
        call.request(1);
        for (long lease = 1; lease <= 3; lease++) {
            call.sendMessage(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
        }
        assertThat(renewed).containsExactly(1L);

        call.request(2);

        assertThat(renewed).containsExactly(1L, 2L, 3L);
    }

    @Test
    void renewalsBehindOneThatWaitsAreDoneAndAnsweredInOrder() {
        send(LATE, 1, 2).halfClose();
        assertThat(renewed).containsExactly(LATE, 1L, 2L);
        assertThat(answered).isEmpty();

        late.complete(0L);
        assertThat(answered).containsExactly(LATE, 1L, 2L);
        assertThat(closed).isCompletedWithValueMatching(Status::isOk);
    }

    @Test
    void aLateAnswerIsOvertaken() {
        send(1, LATE, 2, 3).halfClose();

        afterReorderDelay.removeFirst().run();
        assertThat(answered).containsExactly(1L, 2L, 3L);
        assertThat(closed).isNotDone();
        late.complete(0L);
        assertThat(answered).containsExactly(1L, 2L, 3L, LATE);
    }

    @Test
    void onlySoManyRenewalsWait() {
        var _ = send(LongStream.generate(() -> LATE).limit(1000).toArray());
        assertThat(renewed).hasSize(LeaseKeepAliveStream.MAX_PENDING);

        late.complete(0L);
        assertThat(answered).hasSize(1000);
    }

    @Test
    void anErrorEndsTheStreamInItsTurn() {
        var _ = send(1, LATE, 2);

        late.completeExceptionally(new StoreErrorException(StoreError.TIMEOUT));

        assertThat(answered).containsExactly(1L);
        assertThat(closed)
                .isCompletedWithValueMatching(
                        status -> status.getCode() == Status.Code.UNAVAILABLE);
    }

    private ClientCall<LeaseKeepAliveRequest, LeaseKeepAliveResponse> send(long... leases) {
        var call =
                member.channel().newCall(LeaseGrpc.getLeaseKeepAliveMethod(), CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(LeaseKeepAliveResponse response) {
                        answered.add(response.getID());
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        closed.complete(status);
                    }
                },
                new Metadata());
        call.request(10_000);
        for (long lease : leases) {
            call.sendMessage(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
        }
        return call;
    }

    private final class Renewing extends LeaseGrpc.LeaseImplBase {
        @Override
        public StreamObserver<LeaseKeepAliveRequest> leaseKeepAlive(
                StreamObserver<LeaseKeepAliveResponse> caller) {
            return new LeaseKeepAliveStream(
                    this::renew,
                    ResponseHeader::getDefaultInstance,
                    (ServerCallStreamObserver<LeaseKeepAliveResponse>) caller,
                    afterReorderDelay::add);
        }

        private CompletableFuture<Long> renew(long lease) {
            renewed.add(lease);
            return lease == LATE ? late : CompletableFuture.completedFuture(60L);
        }
    }
}
