package io.leme.store.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.stub.StreamObserver;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.rpc.call.LoopbackServer;
import io.leme.store.rpc.call.Responder;
import io.leme.store.rpc.limit.ResponseMemory;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.PutResponse;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.RangeStreamResponse;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A megabyte is free. Each response has a value of the size that its request names.
class ResponseAdmissionTest {
    private static final int FREE = 1 << 20;

    private final ResponseMemory memory =
            new ResponseMemory(FREE, _ -> false, bytes -> bytes <= FREE, FREE);
    private final ResponseAdmission admission = new ResponseAdmission(memory);

    @AutoClose
    private final LoopbackServer grpc =
            LoopbackServer.open(List.of(new Sized().bindService()), List.of(admission), 1024);

    @AutoClose
    private final LoopbackServer gateway =
            LoopbackServer.open(List.of(new Sized().bindService()), List.of(), 1024);

    private static final class Sized extends KVGrpc.KVImplBase {
        @Override
        public void range(RangeRequest request, StreamObserver<RangeResponse> observer) {
            Responder.send(ranged(request), observer);
        }

        @Override
        public void put(PutRequest request, StreamObserver<PutResponse> observer) {
            Responder.send(
                    PutResponse.newBuilder().setPrevKv(sized(request.getLease())).build(),
                    observer);
        }

        @Override
        public void rangeStream(
                RangeRequest request, StreamObserver<RangeStreamResponse> observer) {
            try {
                Responder.send(
                        RangeStreamResponse.newBuilder().setRangeResponse(ranged(request)).build(),
                        observer);
            } catch (StoreErrorException refused) {
                observer.onError(Responder.error(refused));
            }
        }

        private static RangeResponse ranged(RangeRequest request) {
            return RangeResponse.newBuilder().addKvs(sized(request.getLimit())).build();
        }

        private static KeyValue sized(long bytes) {
            return KeyValue.newBuilder()
                    .setValue(ByteString.copyFrom(new byte[(int) bytes]))
                    .build();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void readsAreRefusedAndAWriteIsReportedAsCarriedOut(boolean json) {
        var keys = keys(json);

        assertThatThrownBy(() -> keys.range(range(FREE)))
                .hasMessageEndingWith(StoreError.NO_ROOM_FOR_ANSWER.text());
        assertThatThrownBy(() -> keys.rangeStream(range(FREE)).next())
                .hasMessageEndingWith(StoreError.NO_ROOM_FOR_ANSWER.text());
        assertThatThrownBy(() -> keys.put(PutRequest.newBuilder().setLease(FREE).build()))
                .hasMessageEndingWith(StoreError.RESULT_TOO_LARGE.text());
        assertThat(keys.range(range(FREE / 8)).getKvsCount()).isOne();
        assertThat(memory.hasHeap(() -> {})).isTrue();
    }

    @Test
    void jsonNeedsMoreMemoryThanItsMessage() {
        assertThat(keys(false).range(range(FREE / 2)).getKvsCount()).isOne();
        assertThatThrownBy(() -> keys(true).range(range(FREE / 2)))
                .hasMessageEndingWith(StoreError.NO_ROOM_FOR_ANSWER.text());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aResponseCountsBeforeItIsInABufferAndLeavesRoomForSmallOnes(boolean json) {
        Runnable meanwhile =
                () -> {
                    assertThatThrownBy(() -> keys(json).range(range(FREE / 8)))
                            .hasMessageEndingWith(StoreError.NO_ROOM_FOR_ANSWER.text());
                    assertThat(keys(json).range(range(1000)).getKvsCount()).isOne();
                };

        assertThat(memory.admit(FREE, meanwhile)).isTrue();
    }

    @Test
    void aMessageHoldsHeapWhileItWaitsToBeConverted() {
        Queue<Runnable> conversions = new ArrayDeque<>();
        var retried = new AtomicBoolean();
        var response =
                KVGrpc.newFutureStub(ClientInterceptors.intercept(gateway.channel(), admission))
                        .withExecutor(conversions::add)
                        .range(range(FREE / 5));
        try (var _ = memory.holdHeap(FREE / 2)) {
            assertThat(memory.hasHeap(() -> retried.set(true))).isFalse();

            while (!response.isDone()) {
                conversions.remove().run();
            }

            assertThat(retried).isTrue();
        }
    }

    private KVGrpc.KVBlockingStub keys(boolean json) {
        Channel channel =
                json ? ClientInterceptors.intercept(gateway.channel(), admission) : grpc.channel();
        return KVGrpc.newBlockingStub(channel);
    }

    private static RangeRequest range(int bytes) {
        return RangeRequest.newBuilder().setLimit(bytes).build();
    }
}
