package io.leme.store.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Server;
import io.grpc.stub.StreamObserver;
import io.leme.store.base.BytePool;
import io.leme.store.rpc.call.InboundMemory;
import io.leme.store.rpc.call.LoopbackServer;
import io.leme.store.rpc.http.JsonGateway;
import io.leme.store.rpc.limit.ConnectionLimit;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchRequest;
import io.leme.wire.rpc.WatchResponse;
import io.netty.handler.codec.http2.Http2Error;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Requests that are not gRPC, also such as their client does not finish, or takes back.
class Http2FrameRouterTest {
    private static final int LARGEST_BODY = 4 << 20;

    private final Watches watches = new Watches();
    private LoopbackServer services;
    private Server server;
    private HastyClient client;

    @BeforeEach
    void open() throws Exception {
        services = LoopbackServer.open(List.of(watches.bindService()), List.of(), 1024);
        var gateway = Optional.of(new JsonGateway(services.channel(), () -> false));
        var limits = new InboundMemory.Limits(new BytePool(64 << 20), 2 << 20, Duration.ofHours(1));
        server =
                PlaintextPort.builder(gateway, limits, new ConnectionLimit(1000, 64 << 20))
                        .build()
                        .start();
        client = HastyClient.connect(server.getPort());
    }

    @AfterEach
    void close() {
        client.close();
        server.shutdownNow();
        services.close();
    }

    @Test
    void aRequestThatIsTakenBackAtOnceLeavesNothingOpen() throws Exception {
        client.postAndReset("/v3/watch");

        assertThat(status(client.post("/v3/none", 0, true))).isEqualTo("404");
        assertThat(watches.open).hasValue(0);
    }

    @Test
    @Tag("slow")
    void whatIsNeverFinishedTakesNoMoreThanItsRoom() throws Exception {
        List<HastyClient.Request> begun =
                IntStream.rangeClosed(0, (64 << 20) / LARGEST_BODY)
                        .mapToObj(i -> client.post("/v3/none", LARGEST_BODY, false))
                        .toList();
        CompletableFuture<?>[] resets =
                begun.stream().map(request -> request.reset).toArray(CompletableFuture<?>[]::new);

        assertThat(CompletableFuture.anyOf(resets).get(2, TimeUnit.MINUTES))
                .isEqualTo(Http2Error.NO_ERROR);
        assertThat(begun)
                .filteredOn(request -> request.reset.isDone())
                .allSatisfy(request -> assertThat(status(request)).isEqualTo("429"));

        client.resetAll();

        assertThat(status(client.post("/v3/none", LARGEST_BODY, true))).isEqualTo("404");
    }

    @Test
    void aRequestMayEndWithTrailers() throws Exception {
        for (int i = 0; i <= (64 << 20) / LARGEST_BODY; i++) {
            HastyClient.Request request = client.postWithTrailers("/v3/none", LARGEST_BODY);

            assertThat(status(request)).isEqualTo("404");
        }
    }

    @Test
    void aBodyHasItsLimit() throws Exception {
        HastyClient.Request tooLarge = client.post("/v3/none", LARGEST_BODY + 1, false);

        assertThat(status(tooLarge)).isEqualTo("413");
        assertThat(tooLarge.reset.get(2, TimeUnit.MINUTES)).isEqualTo(Http2Error.NO_ERROR);
    }

    @Test
    void headIsAnsweredWithoutABody() throws Exception {
        HastyClient.Request head = client.send("HEAD", "/version");
        HastyClient.Request get = client.send("GET", "/version");

        assertThat(status(head)).isEqualTo("200");
        assertThat(head.bodiless).isCompletedWithValue(true);
        assertThat(status(get)).isEqualTo("200");
        assertThat(get.bodiless).isCompletedWithValue(false);
    }

    private static String status(HastyClient.Request request) throws Exception {
        return request.status.get(2, TimeUnit.MINUTES);
    }

    /// Counts those that go on.
    private static final class Watches extends WatchGrpc.WatchImplBase {
        private final AtomicInteger open = new AtomicInteger();

        @Override
        public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> caller) {
            open.incrementAndGet();
            return new StreamObserver<>() {
                @Override
                public void onNext(WatchRequest request) {}

                @Override
                public void onError(Throwable gone) {
                    open.decrementAndGet();
                }

                @Override
                public void onCompleted() {}
            };
        }
    }
}
