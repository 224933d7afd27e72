package io.leme.store.ratis.transport;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.pem.PemFile;
import io.leme.common.x509.ChainTrustManager;
import io.leme.common.x509.ChainVerifier;
import io.leme.common.x509.HandshakeTrustManager;
import io.leme.fixtures.Promised;
import io.leme.store.base.ManualTicker;
import io.leme.store.error.GrpcCode;
import io.leme.store.ratis.config.RatisSettings.Address;
import io.leme.store.ratis.config.RatisSettings.PeerListeners;
import io.leme.store.ratis.config.RatisSettings.PeerTls;
import io.leme.store.tls.ClientCertificateRules;
import io.leme.store.tls.ReloadingKeyManager;
import io.leme.store.tls.RestrictedTrustManager;
import io.leme.testbed.cluster.ServerPorts;
import io.leme.testbed.cluster.TestCertificates;
import io.leme.testbed.cluster.TestCertificates.Identity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// The usual port has no method, so a call that reaches it is answered with UNIMPLEMENTED.
@Tag("server")
class PeerTlsHandlersTest {
    private static final Duration AFTER_EXPIRY = Duration.ofDays(31);

    @TempDir Path directory;
    private final BlockingQueue<String> accepting = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> dialling = new LinkedBlockingQueue<>();
    @AutoClose private final PeerEventLoop loop = new PeerEventLoop(Duration.ZERO);
    private TestCertificates authority;
    private Identity own;

    @BeforeEach
    void issue() {
        authority = new TestCertificates(directory);
        own = authority.issue("peer");
    }

    @Test
    void bothSidesLogThatTheServersCertificateHasExpired() throws Exception {
        assertThat(call(listen(Duration.ZERO), tls(AFTER_EXPIRY, dialling)))
                .startsWith("UNAVAILABLE");
        assertThat(next(dialling))
                .startsWith("TLS handshake with peer 127.0.0.1:")
                .contains("expired");
        assertThat(next(accepting))
                .startsWith("rejected connection on peer endpoint from /127.0.0.1:");
    }

    @Test
    void bothSidesLogThatTheClientsCertificateHasExpired() throws Exception {
        assertThat(call(listen(AFTER_EXPIRY), tls(Duration.ZERO, dialling)))
                .startsWith("UNAVAILABLE");
        assertThat(next(accepting)).contains("certificate has expired");
        assertThat(next(dialling)).startsWith("TLS handshake with peer");
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "listens on 127.0.0.2")
    void aCertificateForAnotherHostIsLogged() throws Exception {
        Address second =
                listen(
                                new PeerListeners(
                                        List.of(new Address("127.0.0.2", 0)), false, Set.of()),
                                Duration.ZERO)
                        .getFirst();
        assertThat(call(second, tls(Duration.ZERO, dialling))).startsWith("UNAVAILABLE");
        assertThat(next(dialling)).contains("is valid for").endsWith("not 127.0.0.2");
    }

    @Test
    void aPeerWithoutTlsIsLoggedButNoProbeOfThePort() throws Exception {
        Address port = listen(Duration.ZERO);
        try (var probe = new Socket(InetAddress.ofLiteral(port.host()), port.port())) {
            probe.shutdownOutput();
            var _ = probe.getInputStream().readAllBytes();
        }
        assertThat(call(port, tls(Duration.ZERO, dialling))).startsWith("UNIMPLEMENTED");
        assertThat(call(port, Optional.empty())).startsWith("UNAVAILABLE");
        assertThat(next(accepting)).contains("not an SSL/TLS record");
    }

    @Test
    void eachSocketHasTheSchemeOfItsUrl() throws Exception {
        var plain = new Address("127.0.0.1", ServerPorts.next());
        var listeners =
                new PeerListeners(
                        List.of(new Address("127.0.0.1", 0), plain), false, Set.of(plain));
        Address secure = listen(listeners, Duration.ZERO).getFirst();
        assertThat(call(plain, Optional.empty())).startsWith("UNIMPLEMENTED");
        assertThat(call(secure, Optional.empty())).startsWith("UNAVAILABLE");
        assertThat(call(new Address("localhost", secure.port()), tls(Duration.ZERO, dialling)))
                .startsWith("UNIMPLEMENTED");
    }

    @Test
    void aRenewedMemberIsCalledOnANewConnection() throws Exception {
        PeerLink link = linkWithRevocations(true);
        var replies = new Inbox();
        PeerStream old = link.open("/a/b", replies);
        assertThat(replies.next()).hasSize(1);
        Path former = Files.copy(own.certificate(), directory.resolve("former.pem"));

        authority.issue("peer");
        authority.revoke(new Identity(former, own.key()));

        eventually(Promised.CONNECTION_CHECK, () -> !old.isUsable());
        var later = new Inbox();
        link.open("/a/b", later);
        assertThat(later.next()).hasSize(1);
    }

    @Test
    void aRevokedMemberLosesItsStreamsAndIsNotCalledAgain() throws Exception {
        PeerLink link = linkWithRevocations(true);
        var replies = new Inbox();
        link.open("/a/b", replies);
        assertThat(replies.next()).hasSize(1);

        authority.revoke(own);

        assertThat(replies.awaitEnd()).startsWith("UNAVAILABLE");
        assertThat(next(dialling)).contains("revoked");
    }

    /// No call is opened, so only the port's GOAWAY can cause the second handshake.
    @Test
    void aRevokedCallerIsAskedToDialAgain() throws Exception {
        var replies = new Inbox();
        linkWithRevocations(false).open("/a/b", replies);
        assertThat(replies.next()).hasSize(1);

        authority.revoke(own);

        assertThat(next(accepting)).contains("revoked");
    }

    /// The port answers each call with one byte, and never ends it.
    ///
    /// @param ofServer whose certificate is checked for revocation: the server's or the caller's
    private PeerLink linkWithRevocations(boolean ofServer) throws IOException {
        var rules =
                new ClientCertificateRules(Optional.of(authority.revoke()), List.of(), List.of());
        var checking =
                tls(
                        RestrictedTrustManager.of(authority.authority(), rules),
                        ofServer ? dialling : accepting);
        var other = tls(Duration.ZERO, ofServer ? accepting : dialling);
        StreamService greeting =
                (_, _, stream) -> {
                    stream.send(OutboundMessage.of(new byte[1]));
                    return new Inbox();
                };
        var listeners = new PeerListeners(List.of(new Address("127.0.0.1", 0)), false, Set.of());
        PeerSockets port = PeerSockets.open(loop, listeners, ofServer ? other : checking, greeting);
        return new PeerLink(loop, 7, port.addresses().getFirst(), ofServer ? checking : other);
    }

    private Address listen(Duration later) throws IOException {
        return listen(
                        new PeerListeners(List.of(new Address("127.0.0.1", 0)), false, Set.of()),
                        later)
                .getFirst();
    }

    private List<Address> listen(PeerListeners listeners, Duration later) throws IOException {
        StreamService none =
                (method, _, _) -> {
                    throw new StreamException(GrpcCode.UNIMPLEMENTED, method);
                };
        return PeerSockets.open(loop, listeners, tls(later, accepting), none).addresses();
    }

    /// @param later how far the clock of this side is ahead
    private Optional<PeerTlsHandlers> tls(Duration later, BlockingQueue<String> log)
            throws IOException {
        var verifier = new ChainVerifier(new PemFile(authority.authority()).certificates());
        return tls(new ChainTrustManager(() -> verifier, () -> Instant.now().plus(later)), log);
    }

    private Optional<PeerTlsHandlers> tls(HandshakeTrustManager trust, BlockingQueue<String> log)
            throws IOException {
        var tls =
                new PeerTls(
                        new ReloadingKeyManager(own.certificate(), own.key()),
                        trust,
                        List.of("TLSv1.2", "TLSv1.3"),
                        List.of(),
                        false);
        return Optional.of(new PeerTlsHandlers(tls, log::add, new ManualTicker()));
    }

    private String call(Address port, Optional<PeerTlsHandlers> tls) {
        var replies = new Inbox();
        new PeerLink(loop, 7, port, tls).open("/a/b", replies);
        return replies.awaitEnd();
    }

    private static String next(BlockingQueue<String> lines) throws InterruptedException {
        return String.valueOf(lines.poll(1, TimeUnit.MINUTES));
    }
}
