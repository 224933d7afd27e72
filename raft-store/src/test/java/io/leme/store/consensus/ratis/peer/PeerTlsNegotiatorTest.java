package io.leme.store.consensus.ratis.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.TestCertificates;
import io.leme.store.TestCertificates.Identity;
import io.leme.store.base.HandshakeFailureLog;
import io.leme.store.base.Ticker;
import io.leme.store.consensus.ratis.config.RatisSettings.Address;
import io.leme.store.tls.PemFile;
import io.leme.store.tls.ReloadingKeyManager;
import io.leme.store.x509.ChainTrustManager;
import io.leme.store.x509.ChainVerifier;
import io.leme.testing.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcSslContexts;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalNettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ClientAuth;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContextBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The server has no method, so a call that reaches it is answered with UNIMPLEMENTED.
@Tag("server")
class PeerTlsNegotiatorTest {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
    private static final Duration AFTER_EXPIRY = Duration.ofDays(31);

    @TempDir Path directory;

    private final BlockingQueue<String> accepting = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> dialling = new LinkedBlockingQueue<>();
    private TestCertificates authority;
    private Identity own;
    private Server server;
    private int port;

    @BeforeEach
    void issue() {
        authority = new TestCertificates(directory);
        own = authority.issue("peer");
    }

    @AfterEach
    void stop() {
        server.shutdownNow();
    }

    @Test
    void bothSidesLogThatTheServersCertificateHasExpired() throws Exception {
        listen(Duration.ZERO);

        assertCall(secure(AFTER_EXPIRY), "UNAVAILABLE");

        assertThat(next(dialling))
                .startsWith("TLS handshake with peer 127.0.0.1:")
                .contains("expired");
        assertThat(next(accepting)).startsWith("rejected connection from /127.0.0.1:");
    }

    @Test
    void bothSidesLogThatTheClientsCertificateHasExpired() throws Exception {
        listen(AFTER_EXPIRY);

        assertCall(secure(Duration.ZERO), "");

        assertThat(next(accepting)).contains("certificate has expired");
        assertThat(next(dialling)).startsWith("TLS handshake with peer");
    }

    @Test
    void aCertificateForAnotherHostIsLogged() throws Exception {
        listen(Duration.ZERO);

        assertCall(secure(Duration.ZERO).overrideAuthority("other"), "UNAVAILABLE");

        assertThat(next(dialling)).endsWith("is valid for localhost, 127.0.0.1, not other");
    }

    @Test
    void aPeerWithoutTlsIsLoggedButNoProbeOfThePort() throws Exception {
        listen(Duration.ZERO);
        try (var probe = new Socket(LOOPBACK, port)) {
            probe.shutdownOutput();
            var _ = probe.getInputStream().readAllBytes();
        }
        assertCall(secure(Duration.ZERO), "UNIMPLEMENTED");

        assertCall(channel().usePlaintext(), "UNAVAILABLE");

        assertThat(next(accepting)).contains("not an SSL/TLS record");
    }

    @Test
    void eachSocketHasTheSchemeOfItsUrl() throws Exception {
        int plain = FreePorts.take();
        server =
                serverOf(Duration.ZERO, Set.of(new Address("127.0.0.1", plain)))
                        .addListenAddress(new InetSocketAddress(LOOPBACK, plain))
                        .build()
                        .start();
        int secure =
                server.getListenSockets().stream()
                        .mapToInt(socket -> ((InetSocketAddress) socket).getPort())
                        .filter(each -> each != plain)
                        .sum();

        port = plain;
        assertCall(channel().usePlaintext(), "UNIMPLEMENTED");
        port = secure;
        assertCall(channel().usePlaintext(), "UNAVAILABLE");
        assertCall(secure(Duration.ZERO), "UNIMPLEMENTED");
    }

    private void listen(Duration later) throws IOException {
        server = serverOf(later, Set.of()).build().start();
        port = server.getPort();
    }

    private NettyServerBuilder serverOf(Duration later, Set<Address> plaintext) throws IOException {
        SslContext context =
                context(SslContextBuilder.forServer(keys()).clientAuth(ClientAuth.REQUIRE), later);
        return NettyServerBuilder.forAddress(new InetSocketAddress(LOOPBACK, 0))
                .protocolNegotiator(
                        PeerTlsNegotiator.accepting(plaintext, context, log(accepting)));
    }

    private NettyChannelBuilder secure(Duration later) throws IOException {
        SslContext context = context(SslContextBuilder.forClient().keyManager(keys()), later);
        var peer = new Address("127.0.0.1", port);
        NettyChannelBuilder builder = channel();
        InternalNettyChannelBuilder.ProtocolNegotiatorFactory negotiators =
                () -> PeerTlsNegotiator.dialling(peer, context, log(dialling));
        InternalNettyChannelBuilder.setProtocolNegotiatorFactory(builder, negotiators);
        return builder;
    }

    private NettyChannelBuilder channel() {
        return NettyChannelBuilder.forAddress("127.0.0.1", port).proxyDetector(_ -> null);
    }

    /// @param later how far the clock of this side is ahead
    private SslContext context(SslContextBuilder builder, Duration later) throws IOException {
        var verifier = new ChainVerifier(new PemFile(authority.authority()).certificates());
        return GrpcSslContexts.configure(builder, SslProvider.JDK)
                .trustManager(
                        new ChainTrustManager(() -> verifier, () -> Instant.now().plus(later)))
                .build();
    }

    private ReloadingKeyManager keys() throws IOException {
        return new ReloadingKeyManager(own.certificate(), own.key());
    }

    private static HandshakeFailureLog log(BlockingQueue<String> lines) {
        return new HandshakeFailureLog(lines::add, Ticker.SYSTEM);
    }

    private static String next(BlockingQueue<String> lines) throws InterruptedException {
        return String.valueOf(lines.poll(1, TimeUnit.MINUTES));
    }

    private static void assertCall(NettyChannelBuilder builder, String status) {
        ManagedChannel channel = builder.build();
        try {
            assertThatThrownBy(() ->
                            ClientCalls.blockingUnaryCall(
                                    channel, PeerProtocol.CALL, CallOptions.DEFAULT, new byte[1]))
                    .hasMessageStartingWith(status);
        } finally {
            channel.shutdownNow();
        }
    }
}
