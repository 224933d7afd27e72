package io.leme.store.rpc.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.leme.fixtures.Eventually;
import io.leme.store.base.Bytes;
import io.leme.store.command.Result;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.mvcc.revision.KeySink;
import io.leme.store.rpc.ResponseBufferAllocator;
import io.leme.store.rpc.call.Responder;
import io.leme.store.rpc.limit.ResponseMemory;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.ResponseHeader;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.ChannelOption;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Large answers share the memory in which they wait for their clients. What they take is free
/// again however their calls end.
@Tag("slow")
class LargeResponsesTest {
    private static final int MEBIBYTE = 1 << 20;
    private static final int ROOM = 16;
    private static final int LARGE = 12;

    private final ResponseBufferAllocator buffers = new ResponseBufferAllocator(0);
    private final ResponseMemory memory =
            new ResponseMemory(
                    (long) ROOM * MEBIBYTE, bytes -> takenBytes() > bytes, _ -> true, MEBIBYTE);
    private final List<ManagedChannel> connections = new ArrayList<>();
    private Server server;

    @BeforeEach
    void open() throws Exception {
        var method =
                BufferedRangeResponse.method(KVGrpc.getRangeMethod(), BufferedRangeResponse.BYTES);
        server =
                NettyServerBuilder.forAddress(
                                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                        .withChildOption(ChannelOption.ALLOCATOR, buffers)
                        .addService(
                                ServerServiceDefinition.builder(KVGrpc.SERVICE_NAME)
                                        .addMethod(method, ServerCalls.asyncUnaryCall(this::range))
                                        .build())
                        .build()
                        .start();
    }

    @AfterEach
    void close() {
        connections.forEach(ManagedChannel::shutdownNow);
        server.shutdownNow();
    }

    @Test
    void anAnswerForWhichThereIsNoRoomIsRefused() {
        var keys = KVGrpc.newBlockingStub(connect());

        assertThatThrownBy(() -> keys.range(mebibytes(ROOM + 4)))
                .hasMessage("RESOURCE_EXHAUSTED: " + StoreError.NO_ROOM_FOR_ANSWER.text());
        assertThat(keys.range(mebibytes(LARGE)).getKvsCount()).isEqualTo(LARGE);
    }

    @Test
    void anAnswerThatIsReadLeavesItsRoom() {
        assertFreeAfter((call, connection) -> call.request(2));
    }

    @Test
    void anAnswerThatNobodyWantsAnyMoreLeavesItsRoom() {
        assertFreeAfter((call, connection) -> call.cancel("enough", null));
    }

    @Test
    void anAnswerLeavesItsRoomWithItsConnection() {
        assertFreeAfter((call, connection) -> connection.shutdownNow());
    }

    private void assertFreeAfter(BiConsumer<ClientCall<?, ?>, ManagedChannel> end) {
        long others = takenBytes();
        ManagedChannel connection = connect();
        ClientCall<RangeRequest, RangeResponse> unread =
                connection.newCall(KVGrpc.getRangeMethod(), CallOptions.DEFAULT);
        unread.start(new ClientCall.Listener<>() {}, new Metadata());
        unread.sendMessage(mebibytes(LARGE));
        unread.halfClose();
        Eventually.eventually(
                "an answer waits", () -> takenBytes() - others > (LARGE - 1L) * MEBIBYTE);
        var keys = KVGrpc.newBlockingStub(connect());
        assertThatThrownBy(() -> keys.range(mebibytes(LARGE)))
                .hasMessageStartingWith("RESOURCE_EXHAUSTED");
        assertThat(keys.range(mebibytes(1)).getKvsCount()).isEqualTo(1);

        end.accept(unread, connection);

        Eventually.eventually("its memory is free", () -> takenBytes() - others < MEBIBYTE);
        assertThat(keys.range(mebibytes(LARGE)).getKvsCount()).isEqualTo(LARGE);
    }

    private static long takenBytes() {
        return PooledByteBufAllocator.DEFAULT.pinnedDirectMemory();
    }

    /// One that takes little from the server before it is read.
    private ManagedChannel connect() {
        ManagedChannel connection =
                NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
                        .usePlaintext()
                        .flowControlWindow(64 * 1024)
                        .maxInboundMessageSize(2 * ROOM * MEBIBYTE)
                        .build();
        connections.add(connection);
        return connection;
    }

    private static RangeRequest mebibytes(int count) {
        return RangeRequest.newBuilder().setLimit(count).build();
    }

    private void range(RangeRequest request, StreamObserver<InputStream> caller) {
        LazyRangeResponse walk =
                new LazyRangeResponse(
                        ResponseHeader.getDefaultInstance(),
                        sink -> give(request.getLimit(), sink),
                        memory::isFull);
        caller.onNext(walk);
        try {
            walk.requireWhole();
            caller.onCompleted();
        } catch (StoreErrorException refused) {
            caller.onError(Responder.error(refused));
        }
    }

    private static Result.Ranged give(long mebibytes, KeySink sink) {
        for (int number = 0; number < mebibytes; number++) {
            sink.take(
                    Bytes.wrap(new byte[] {(byte) number}),
                    ByteBuffer.allocate(MEBIBYTE),
                    1,
                    1,
                    1,
                    0);
        }
        return new Result.Ranged(1, List.of(), mebibytes, false);
    }
}
