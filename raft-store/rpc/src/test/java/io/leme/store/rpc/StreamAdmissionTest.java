package io.leme.store.rpc;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.stub.MetadataUtils;
import io.leme.common.lifecycle.Closer;
import io.leme.store.error.StoreError;
import io.leme.store.rpc.call.InboundMemory;
import io.leme.store.rpc.limit.ConnectionLimit;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// HTTP/2 on a port with room for one connection and 64 KB of streams.
class StreamAdmissionTest {
    private static final HealthCheckRequest REQUEST = HealthCheckRequest.getDefaultInstance();

    private final ConnectionLimit limit = new ConnectionLimit(1, 64 << 10, Duration.ofHours(1));
    private final Closer resources = new Closer();
    private int port;

    @BeforeEach
    void open() throws IOException {
        var memory = InboundMemory.Limits.standard(1 << 20);
        Server server =
                PlaintextPort.builder(Optional.empty(), memory, limit)
                        .addService(new HealthStatusManager().getHealthService())
                        .maxInboundMetadataSize(ConnectionLimit.MAX_HEADER_BYTES)
                        .build()
                        .start();
        resources.<AutoCloseable>add("server", server::shutdownNow);
        port = server.getPort();
    }

    @AfterEach
    void allReturns() throws Exception {
        resources.close();
        assertEventually(
                () -> assertThat(limit.connections().used() + limit.streamBytes().used()).isZero());
    }

    @Test
    void aSurplusConnectionAnswersHealthChecksAndRefusesTheRest() throws Exception {
        assertThat(connect().watch(REQUEST).read()).isNotNull();
        var surplus = connect();
        var http = resources.add("client", HastyClient.connect(port));

        assertThatThrownBy(surplus.watch(REQUEST)::read)
                .hasMessage("RESOURCE_EXHAUSTED: " + StoreError.TOO_MANY_CONNECTIONS.text());
        assertThat(surplus.check(REQUEST)).isNotNull();
        assertThat(http.post("/v3/kv/put", 100_000, true).status.get(2, TimeUnit.MINUTES))
                .isEqualTo("429");
        assertThat(http.send("GET", "/none").status.get(2, TimeUnit.MINUTES)).isEqualTo("429");
        assertThat(http.send("GET", "/version").status.get(2, TimeUnit.MINUTES)).isEqualTo("200");
    }

    @Test
    void callsBeyondTheLimitAreRefusedUntilOneEnds() throws Exception {
        var health = connect();
        var first = health.watch(REQUEST);
        assertThat(first.read()).isNotNull();

        assertThatThrownBy(
                        () -> {
                            for (int i = 0; i < 100; i++) {
                                var _ = health.watch(REQUEST).read();
                            }
                        })
                .hasMessage("RESOURCE_EXHAUSTED: " + StoreError.TOO_MANY_STREAMS.text());

        first.cancel("makes room", null);
        assertThat(health.watch(REQUEST).read()).isNotNull();
    }

    @Test
    void metadataCountsForAsLongAsItsCallIsOpen() throws Exception {
        var metadata = new Metadata();
        metadata.put(
                Metadata.Key.of("baggage", Metadata.ASCII_STRING_MARSHALLER), "a".repeat(20_000));
        var health =
                connect().withInterceptors(MetadataUtils.newAttachHeadersInterceptor(metadata));
        for (int i = 0; i < 10; i++) {
            assertThat(health.check(REQUEST)).isNotNull();
        }

        assertThat(health.watch(REQUEST).read()).isNotNull();
        assertThat(health.watch(REQUEST).read()).isNotNull();
        assertThatThrownBy(health.watch(REQUEST)::read).hasMessageContaining("too many open calls");
    }

    @Test
    void headersThatNeverEndTakeNoMoreThanTheLimit() throws Exception {
        var connection =
                resources.add("client", new RawConnection(URI.create("http://127.0.0.1:" + port)));
        connection.send("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0");
        String piece = "\0\100\0%c\0\0\0\0\1" + "a".repeat(16_384);
        connection.send(piece.formatted(1) + piece.formatted(9).repeat(4));
        assertEventually(() -> assertThat(limit.streamBytes().used()).isEqualTo(48 << 10));
        connection.send(piece.formatted(9).substring(0, 9));

        assertThat(connection.readThrough("too many open calls")).isNotEmpty();
        assertEventually(() -> assertThat(limit.connections().used()).isZero());
    }

    private HealthGrpc.HealthBlockingV2Stub connect() {
        ManagedChannel channel =
                NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
        resources.<AutoCloseable>add("channel", channel::shutdownNow);
        return HealthGrpc.newBlockingV2Stub(channel);
    }
}
