package io.leme.store.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import io.leme.common.lifecycle.Closer;
import io.leme.fixtures.Eventually;
import io.leme.store.base.BytePool;
import io.leme.store.rpc.call.InboundMemory;
import io.leme.store.rpc.call.LoopbackServer;
import io.leme.store.rpc.http.JsonGateway;
import io.leme.store.rpc.limit.ConnectionLimit;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.PutResponse;
import io.leme.wire.rpc.WatchGrpc;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Requests share 4 MiB. The service answers large puts when the test lets it.
@Timeout(120)
class RequestAdmissionTest {
    private static final int MEBIBYTE = 1 << 20;
    private static final Duration BOUND = Duration.ofMinutes(1);

    private final BytePool pool = new BytePool(4 * MEBIBYTE);
    private final CompletableFuture<Void> answer = new CompletableFuture<>();
    @AutoClose private final Closer resources = new Closer();
    private int port;

    private void open(Duration patience) throws IOException {
        var services = LoopbackServer.open(List.of(deafWatch()), List.of(), 1000);
        resources.add("services", services);
        var gateway = Optional.of(new JsonGateway(services.channel(), () -> false));
        var limits = new InboundMemory.Limits(pool, 4 * MEBIBYTE, patience);
        Server server =
                PlaintextPort.builder(gateway, limits, new ConnectionLimit(1000, 64 << 20))
                        .addService(new SlowPuts())
                        .build()
                        .start();
        resources.<AutoCloseable>add("server", server::shutdownNow);
        port = server.getPort();
    }

    @Test
    void oneConnectionLeavesMemoryToOthersAndToItsSmallRequests() throws Exception {
        open(BOUND);
        ManagedChannel greedy = connect();
        var admitted = List.of(put(greedy, MEBIBYTE), put(greedy, MEBIBYTE));
        awaitMebibytes(2);

        assertThatThrownBy(put(greedy, MEBIBYTE)::get)
                .hasMessageEndingWith("RESOURCE_EXHAUSTED: etcdserver: too many requests");
        put(greedy, 40_000).get();
        var other = put(connect(), MEBIBYTE);
        awaitMebibytes(3);

        answer.complete(null);
        other.get();
        for (var put : admitted) {
            put.get();
        }
        awaitMebibytes(0);
    }

    @Test
    void memoryReturnsWhenClientsVanish() throws Exception {
        open(BOUND);
        ManagedChannel channel = connect();
        var _ = put(channel, MEBIBYTE);
        Socket halfway = post("Content-Length: " + MEBIBYTE, 1000);
        awaitMebibytes(2);

        channel.shutdownNow();
        halfway.close();

        awaitMebibytes(0);
    }

    @Test
    void bodiesWithoutMemoryAreRefused() throws Exception {
        open(BOUND);
        var _ = post("Content-Length: " + 4 * MEBIBYTE, 0);
        awaitMebibytes(4);

        assertThat(status(post("Content-Length: 100000", 100_000))).isEqualTo("429");
        assertThat(status(post("Content-Length: 100000\r\nExpect: 100-continue", 0)))
                .isEqualTo("429");
        assertThat(status(post("Content-Length: 100", 100))).isEqualTo("405");
    }

    @Test
    void aStalledBodyGivesWayToOthers() throws Exception {
        open(Duration.ofMillis(20));
        Socket stalled = post("Content-Length: " + 4 * MEBIBYTE, 0);
        awaitMebibytes(4);

        assertThatThrownBy(put(connect(), MEBIBYTE)::get).hasMessageEndingWith("too many requests");

        assertThat(new String(stalled.getInputStream().readAllBytes(), UTF_8))
                .startsWith("HTTP/1.1 429");
        awaitMebibytes(0);
    }

    @Test
    void requestsOfAWebSocketWaitInReservedMemory() throws Exception {
        open(BOUND);
        RawConnection waiting = webSocket();
        waiting.send(RawConnection.largeFrameHead(3 * MEBIBYTE) + "{}".repeat(3 * MEBIBYTE / 2));
        awaitMebibytes(3);

        RawConnection refused = webSocket();
        refused.send(RawConnection.largeFrameHead(4 * MEBIBYTE) + " ".repeat(2 * MEBIBYTE));

        assertThat(refused.readThrough("}}")).contains("etcdserver: too many requests");
        awaitMebibytes(3);
    }

    @Test
    void aStalledFrameGivesWayToOthers() throws Exception {
        open(Duration.ofMillis(20));
        RawConnection stalled = webSocket();
        stalled.send(RawConnection.largeFrameHead(4 * MEBIBYTE) + " ".repeat(3 * MEBIBYTE));
        awaitMebibytes(4);

        assertThatThrownBy(put(connect(), MEBIBYTE)::get).hasMessageEndingWith("too many requests");

        assertThat(stalled.readRest()).contains("etcdserver: too many requests");
        awaitMebibytes(0);
    }

    private RawConnection webSocket() throws IOException {
        URI url = URI.create("http://127.0.0.1:" + port);
        RawConnection connection = resources.add("socket", new RawConnection(url));
        assertThat(connection.send(RawConnection.upgrade("/v3/watch", "")).readHead())
                .startsWith("HTTP/1.1 101");
        return connection;
    }

    private void awaitMebibytes(int count) {
        Eventually.eventually(
                count + " MiB are reserved", () -> pool.reservedBytes() / MEBIBYTE == count);
    }

    /// With retries, gRPC flushes a message before it ends the stream, at times in a frame of its
    /// own. The server then takes the message for one of a stream, and releases it on arrival.
    private ManagedChannel connect() {
        ManagedChannel channel =
                NettyChannelBuilder.forAddress("127.0.0.1", port)
                        .usePlaintext()
                        .disableRetry()
                        .build();
        resources.<AutoCloseable>add("channel", channel::shutdownNow);
        return channel;
    }

    private static Future<PutResponse> put(ManagedChannel channel, int bytes) {
        return KVGrpc.newFutureStub(channel)
                .withDeadlineAfter(BOUND)
                .put(
                        PutRequest.newBuilder()
                                .setValue(ByteString.copyFrom(new byte[bytes]))
                                .build());
    }

    private Socket post(String headers, int sentBytes) throws IOException {
        Socket socket = resources.add("socket", new Socket(InetAddress.getLoopbackAddress(), port));
        socket.setSoTimeout((int) BOUND.toMillis());
        String request = "POST /none HTTP/1.1\r\n" + headers + "\r\n\r\n" + " ".repeat(sentBytes);
        socket.getOutputStream().write(request.getBytes(UTF_8));
        return socket;
    }

    private static String status(Socket socket) throws IOException {
        return new String(socket.getInputStream().readNBytes(12), UTF_8).split(" ")[1];
    }

    /// A service that asks for no request.
    private static ServerServiceDefinition deafWatch() {
        return ServerServiceDefinition.builder(WatchGrpc.SERVICE_NAME)
                .addMethod(WatchGrpc.getWatchMethod(), (_, _) -> new ServerCall.Listener<>() {})
                .build();
    }

    private final class SlowPuts extends KVGrpc.KVImplBase {
        @Override
        public void put(PutRequest request, StreamObserver<PutResponse> caller) {
            Runnable respond =
                    () -> {
                        caller.onNext(PutResponse.getDefaultInstance());
                        caller.onCompleted();
                    };
            if (request.getValue().size() < MEBIBYTE) {
                respond.run();
            } else {
                var _ = answer.thenRun(respond);
            }
        }
    }
}
