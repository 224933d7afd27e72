package io.leme.store.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.leme.store.net.EmbeddedConnection;
import io.leme.store.net.Http2Frames;
import io.leme.store.net.Http2Responses;
import io.leme.store.rpc.call.Responder;
import io.leme.store.rpc.limit.ConnectionShare;
import io.leme.store.rpc.limit.LoopTurns;
import io.leme.store.rpc.limit.ResponseMemory;
import io.leme.store.rpc.limit.SharedMethods;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocatorMetricProvider;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Connections share the memory of responses, and take turns in writing them.
class UnreadResponsesTest {
    private static final int LIMIT = 8 << 20;
    private static final int LARGE = 200_000;
    private static final Logger GRPC_LOG = Logger.getLogger("io.grpc.netty.NettyServerHandler");

    private final List<EmbeddedConnection> connections = new ArrayList<>();
    private final ResponseMemory memory =
            new ResponseMemory(LIMIT, bytes -> buffered() > bytes, _ -> true, LIMIT);
    private EmbeddedGrpcPort port;

    /// The limit of a request is the size of its response. A serializable one asks for memory
    /// first.
    private static final class Sized extends KVGrpc.KVImplBase {
        @Override
        public void range(RangeRequest request, StreamObserver<RangeResponse> observer) {
            if (request.getSerializable()
                    && ConnectionShare.responsesFull(() -> true).getAsBoolean()) {
                observer.onError(Status.RESOURCE_EXHAUSTED.asException());
                return;
            }
            var value = ByteString.copyFrom(new byte[(int) request.getLimit()]);
            Responder.send(
                    RangeResponse.newBuilder()
                            .addKvs(KeyValue.newBuilder().setValue(value))
                            .build(),
                    observer);
        }
    }

    /// gRPC warns of each response that ends unread.
    @BeforeEach
    void silence() {
        GRPC_LOG.setLevel(Level.SEVERE);
    }

    @AfterEach
    void close() {
        connections.forEach(EmbeddedConnection::close);
        GRPC_LOG.setLevel(null);
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void aFrozenClientLeavesAReserveToOthers(boolean fast, boolean asksFirst) throws Exception {
        EmbeddedConnection frozen = connect(fast);
        call(frozen, 100, asksFirst);
        assertThat(buffered()).isBetween((long) LIMIT, LIMIT / 8 * 9L + LARGE);

        EmbeddedConnection other = connect(fast);
        call(other, 1, true);
        openWindows(other);

        assertThat(read(other).ended.get(1)).hasSizeGreaterThan(LARGE).endsWith(" 0]");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStalledClientLosesItsResponsesWhileMemoryIsShortEvenIfItsSocketIsFull(boolean fast)
            throws Exception {
        EmbeddedConnection frozen = connect(fast);
        call(frozen, 35, true);
        frozen.channel()
                .pipeline()
                .addFirst(
                        new ChannelOutboundHandlerAdapter() {
                            @Override
                            public void flush(ChannelHandlerContext context) {}
                        });

        awaitCheck(frozen);
        assertThat(buffered()).isGreaterThan(34L * LARGE);
        awaitCheck(frozen);

        assertThat(buffered()).isLessThan(LARGE);
        assertThat(frozen.channel().isOpen()).isTrue();
    }

    @Test
    void aStalledClientKeepsItsResponsesWhileThereIsMemory() throws Exception {
        EmbeddedConnection frozen = connect(true);
        call(frozen, 5, true);
        awaitCheck(frozen);
        awaitCheck(frozen);

        openWindows(frozen);

        assertThat(read(frozen).ended).hasSize(5);
    }

    @Test
    void aSlowClientKeepsItsResponsesWhileMemoryIsShort() throws Exception {
        EmbeddedConnection slow = connect(true);
        send(slow, largeStreamWindows());
        call(slow, 35, true);
        for (int check = 0; check < 3; check++) {
            send(slow, window(1000));
            awaitCheck(slow);
        }

        openWindows(slow);

        assertThat(read(slow).ended).hasSize(35);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSmallResponseOvertakesLargeOnes(boolean fast) throws Exception {
        EmbeddedConnection client = connect(fast);
        send(client, largeStreamWindows());
        call(client, 20, true);
        send(client, range(41, 100, true));

        send(client, window(40_000));

        assertThat(read(client).ended).containsOnlyKeys(41);
    }

    @Test
    void smallResponsesDoNotStarveALargeOne() throws Exception {
        EmbeddedConnection client = connect(true);
        send(client, largeStreamWindows());
        call(client, 1, true);
        for (int stream = 3; stream < 200; stream += 2) {
            send(client, range(stream, 10_000, true));
        }

        send(client, window(2 * LARGE));

        assertThat(read(client).ended.keySet()).contains(1);
    }

    @Test
    void aConnectionYieldsItsEventLoopAfterOneTurn() throws Exception {
        EmbeddedConnection client = connect(false);
        send(client, largeStreamWindows());
        call(client, 20, true);
        EmbeddedChannel channel = client.channel();
        var beforeNextTurn = new AtomicLong();
        LoopTurns.inNextTurn(
                channel.eventLoop(),
                () ->
                        channel.outboundMessages()
                                .forEach(bytes ->
                                        beforeNextTurn.addAndGet(
                                                ((ByteBuf) bytes).readableBytes())));

        send(client, window(1 << 30));

        assertThat(beforeNextTurn.get()).isBetween(1L, LoopTurns.WRITE_BYTES + 40_000L);
        assertThat(read(client).ended).hasSize(20);
    }

    private EmbeddedConnection connect(boolean fast) throws Exception {
        if (port == null) {
            port = new EmbeddedGrpcPort(SharedMethods.of(new Sized().bindService()), fast, memory);
        }
        EmbeddedConnection connection = port.connect();
        connections.add(connection);
        connection.receive(Http2Frames.preface(), Integer.MAX_VALUE);
        return connection;
    }

    private long buffered() {
        return connections.stream()
                .map(each -> ((ByteBufAllocatorMetricProvider) each.channel().alloc()).metric())
                .mapToLong(used -> used.usedDirectMemory() + used.usedHeapMemory())
                .sum();
    }

    private static void call(EmbeddedConnection connection, int count, boolean asksFirst) {
        for (int i = 0; i < count; i++) {
            send(connection, range(2 * i + 1, LARGE, asksFirst));
        }
    }

    private static Http2Frames range(int stream, int bytes, boolean asksFirst) {
        var request = RangeRequest.newBuilder().setLimit(bytes).setSerializable(asksFirst).build();
        return new Http2Frames()
                .call(stream, "/etcdserverpb.KV/Range")
                .data(stream, Http2Frames.END_STREAM, Http2Frames.message(request.toByteArray()));
    }

    private static Http2Frames largeStreamWindows() {
        return new Http2Frames()
                .frame(Http2FrameTypes.SETTINGS, 0, 0, new byte[] {0, 4, 1, 0, 0, 0});
    }

    private static Http2Frames window(int bytes) {
        return new Http2Frames()
                .frame(
                        Http2FrameTypes.WINDOW_UPDATE,
                        0,
                        0,
                        ByteBuffer.allocate(4).putInt(bytes).array());
    }

    private static void openWindows(EmbeddedConnection connection) {
        send(connection, largeStreamWindows());
        send(connection, window(1 << 30));
    }

    private static void send(EmbeddedConnection connection, Http2Frames frames) {
        connection.receive(frames.toArray(), Integer.MAX_VALUE);
    }

    private static void awaitCheck(EmbeddedConnection connection) {
        connection
                .channel()
                .advanceTimeBy(ResponseMemory.PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        connection.channel().runPendingTasks();
    }

    private static Http2Responses read(EmbeddedConnection connection) throws Exception {
        var responses = new Http2Responses(connection.written());
        assertThat(responses.hasErrors()).isFalse();
        return responses;
    }
}
