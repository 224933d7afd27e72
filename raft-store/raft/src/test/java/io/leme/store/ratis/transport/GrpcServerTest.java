package io.leme.store.ratis.transport;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.leme.store.ratis.config.RatisSettings.Address;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Members of earlier releases serve the peer port with gRPC's library. Its client is the other
/// side in `PeerPortTest` and `ScriptedLeader`.
@Tag("server")
class GrpcServerTest {
    private static final String CHECK = "/grpc.health.v1.Health/Check";

    private final PeerEventLoop loop = new PeerEventLoop(Duration.ZERO);
    private final Inbox replies = new Inbox();
    private Server server;
    private PeerLink link;

    @BeforeEach
    void listen() throws IOException {
        server =
                NettyServerBuilder.forAddress(
                                new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0))
                        .addService(new HealthStatusManager().getHealthService())
                        .build()
                        .start();
        link = new PeerLink(loop, 7, new Address("127.0.0.1", server.getPort()), Optional.empty());
    }

    @AfterEach
    void close() {
        loop.close();
        server.shutdownNow();
    }

    @Test
    void aCallIsAnswered() throws InterruptedException {
        call(CHECK, "");
        assertThat(replies.next()).containsExactly(8, 1);
        assertThat(replies.awaitEnd()).isEqualTo("OK");
    }

    @Test
    void aMethodThatTheReleaseLacksIsRefused() {
        call("/leme.Peer/Flushed", "");
        assertThat(replies.awaitEnd())
                .isEqualTo("UNIMPLEMENTED: Method not found: leme.Peer/Flushed");
    }

    @Test
    void aDescriptionIsDecoded() {
        call(CHECK, "\n\3é+");
        assertThat(replies.awaitEnd()).endsWith("unknown service é+");
    }

    private void call(String method, String request) {
        PeerStream stream = link.open(method, replies);
        stream.send(OutboundMessage.of(request.getBytes(UTF_8)));
        stream.complete();
    }
}
