package io.leme.store.rpc.recipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.leme.fixtures.Eventually;
import io.leme.store.rpc.call.LoopbackServer;
import io.leme.store.rpc.call.Responder;
import io.leme.wire.election.CampaignRequest;
import io.leme.wire.election.ElectionGrpc;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.lock.LockGrpc;
import io.leme.wire.lock.LockRequest;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.LeaseTimeToLiveRequest;
import io.leme.wire.rpc.LeaseTimeToLiveResponse;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.ResponseOp;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Locks and campaigns of which a step fails after the key is in the queue.
class FailedRecipeTest {
    private static final ByteString NAME = ByteString.copyFromUtf8("queue");
    private static final long LEASE = 0x2a;
    private static final long CREATED = 7;
    private static final long WRITTEN = 9;

    private volatile long secondsLeft;
    private final FailingKeys keys = new FailingKeys();
    private final LoopbackServer store =
            LoopbackServer.open(
                    List.of(keys.bindService(), new Leases().bindService()), List.of(), 1024);
    private final LoopbackClient client = new LoopbackClient(store.channel());
    private final ServedCall served = new ServedCall();
    private final LoopbackServer recipes =
            LoopbackServer.open(
                    List.of(
                            new LockService(client).bindService(),
                            new ElectionService(client).bindService()),
                    List.of(served),
                    1024);

    @AfterEach
    void close() {
        recipes.close();
        store.close();
    }

    /// Step 2 looks for older keys, and step 3 writes the own key, which another call has written.
    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aFailedLockDeletesItsKey(int step) {
        keys.failingStep = step;

        assertThatThrownBy(this::lock).hasMessageContaining("injected");
        assertKeyDeleted();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aFailedCampaignDeletesItsKey(int step) {
        keys.failingStep = step;
        var request =
                CampaignRequest.newBuilder().setName(NAME).setLease(LEASE).setValue(NAME).build();

        assertThatThrownBy(() -> ElectionGrpc.newBlockingStub(recipes.channel()).campaign(request))
                .hasMessageContaining("injected");
        assertKeyDeleted();
    }

    @ParameterizedTest
    @CsvSource({"-1, mutex: session is expired", "60, another call of the same lease"})
    void aWaiterWhoseKeyIsGoneIsToldWhy(long secondsLeft, String text) {
        keys.hasOwn = false;
        this.secondsLeft = secondsLeft;

        assertThatThrownBy(this::lock).hasMessageContaining(text);
    }

    @Test
    void aClientThatLeavesDuringItsJoinKeepsNoKey() {
        keys.isFirst = true;
        try (var call = Context.current().withCancellation()) {
            keys.onStep =
                    () -> {
                        call.close();
                        // The transport may deliver the cancellation on the client's thread.
                        Eventually.eventually(served.context::isCancelled);
                    };

            assertThatThrownBy(() -> call.run(this::lock)).hasMessageContaining("CANCELLED");
        }

        Eventually.assertEventually(this::assertKeyDeleted);
    }

    private void lock() {
        var _ =
                LockGrpc.newBlockingStub(recipes.channel())
                        .lock(LockRequest.newBuilder().setName(NAME).setLease(LEASE).build());
    }

    private void assertKeyDeleted() {
        assertThat(keys.deletions)
                .singleElement()
                .satisfies(txn -> {
                    assertThat(txn.getCompare(0).getModRevision()).isEqualTo(WRITTEN);
                    assertThat(txn.getSuccess(0).getRequestDeleteRange().getKey().toStringUtf8())
                            .isEqualTo("queue/2a");
                });
    }

    private static final class ServedCall implements ServerInterceptor {
        volatile Context context = Context.ROOT;

        @Override
        public <Q, R> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
            context = Context.current();
            return next.startCall(call, headers);
        }
    }

    private final class Leases extends LeaseGrpc.LeaseImplBase {
        @Override
        public void leaseTimeToLive(
                LeaseTimeToLiveRequest request, StreamObserver<LeaseTimeToLiveResponse> caller) {
            Responder.send(
                    LeaseTimeToLiveResponse.newBuilder().setTTL(secondsLeft).build(), caller);
        }
    }

    /// The join finds the key behind an older one. After that the older one is gone.
    private static final class FailingKeys extends KVGrpc.KVImplBase {
        final List<TxnRequest> deletions = new CopyOnWriteArrayList<>();
        final AtomicInteger steps = new AtomicInteger();
        volatile int failingStep;
        volatile boolean hasOwn = true;
        volatile boolean isFirst;
        volatile Runnable onStep = () -> {};

        @Override
        public void txn(TxnRequest request, StreamObserver<TxnResponse> caller) {
            if (request.getSuccess(0).hasRequestDeleteRange()) {
                deletions.add(request);
            }
            onStep.run();
            var response =
                    TxnResponse.newBuilder()
                            .setHeader(ResponseHeader.newBuilder().setRevision(WRITTEN));
            if (request.getFailureCount() > 0) {
                response.setSucceeded(isFirst)
                        .addResponses(keyCreatedAt(CREATED))
                        .addResponses(keyCreatedAt(isFirst ? WRITTEN : CREATED - 1));
            } else {
                response.setSucceeded(hasOwn)
                        .addResponses(ResponseOp.getDefaultInstance())
                        .addResponses(keyCreatedAt(CREATED));
            }
            answer(response.build(), caller);
        }

        private <T> void answer(T response, StreamObserver<T> caller) {
            if (steps.incrementAndGet() == failingStep) {
                caller.onError(Status.UNAVAILABLE.withDescription("injected").asException());
            } else {
                Responder.send(response, caller);
            }
        }

        private static ResponseOp keyCreatedAt(long revision) {
            return ResponseOp.newBuilder()
                    .setResponseRange(
                            RangeResponse.newBuilder()
                                    .addKvs(KeyValue.newBuilder().setCreateRevision(revision)))
                    .build();
        }
    }
}
