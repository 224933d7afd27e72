package io.leme.machinery.pki;

import static io.leme.machinery.pki.SampleIssuer.authority;
import static io.leme.machinery.pki.SampleIssuer.host;
import static io.leme.machinery.pki.SampleIssuer.onlyFor;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.common.tls.Identity;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.X509ExtendedTrustManager;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What [ClientTls] asks of servers, and what it shows them.
class DialledServersTest {
    private final SampleIssuer issuer = new SampleIssuer(Instant.now().plus(Duration.ofDays(30)));
    private Identity root;

    @BeforeEach
    void issueRoot() throws Exception {
        root = issuer.root("CN=root", authority(1));
    }

    @Test
    void aServerNeedsItsHostAmongItsAlternativeNames() throws Exception {
        shakeHands(client("hook"), issuer.below(root, "CN=other", host("hook")));

        assertRefused(issuer.below(root, "CN=hook"), "not valid for any names");
    }

    @Test
    void theNameThatIsAskedForCountsAndNotTheAddress() throws Exception {
        SSLEngine client = client("10.0.0.1");
        SSLParameters parameters = client.getSSLParameters();
        parameters.setServerNames(List.of(new SNIHostName("hook.ns.svc")));
        client.setSSLParameters(parameters);

        shakeHands(client, issuer.below(root, "CN=a", host("hook.ns.svc")));

        assertThat(client.getSession().getPeerPrincipal().getName()).isEqualTo("CN=a");
    }

    @Test
    void theRootMustBeValidAndAllowServers() throws Exception {
        root = new SampleIssuer(Instant.now().minusSeconds(60)).root("CN=old", authority(0));
        assertRefused(issuer.below(root, "CN=a", host("hook")), "has expired");

        root = issuer.root("CN=clients", authority(0), onlyFor(KeyPurposeId.id_kp_clientAuth));
        assertRefused(issuer.below(root, "CN=a", host("hook")), "incompatible key usage");
    }

    @Test
    void theGatewayShowsTheIntermediatesOfItsCertificate(@TempDir Path folder) throws Exception {
        Identity own = issuer.below(issuer.below(root, "CN=middle", authority(0)), "CN=gateway");
        String pem = String.join("", own.chain().stream().map(PemFiles::text).toList());
        Path file = Files.writeString(folder.resolve("own.pem"), pem + PemFiles.text(own.key()));
        SSLEngine client =
                ClientTls.trustingAll(Optional.of(new IdentityFiles(file, file).read()))
                        .createSSLEngine();

        SSLEngine server = shakeHands(client, issuer.root("CN=anybody"));

        assertThat(server.getSession().getPeerCertificates())
                .containsExactlyElementsOf(own.chain());
    }

    @Test
    void aFileOfAuthoritiesIsReadAgainAfterItWasUnusable(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("ca.crt"), PemFiles.text(root.certificate()));
        X509ExtendedTrustManager trust =
                ClientTls.trustManager(Optional.of(file), InstantSource.system());
        X509Certificate next = issuer.root("CN=next", authority(0)).certificate();

        Files.delete(file);
        assertThat(trust.getAcceptedIssuers()).containsExactly(root.certificate());
        Files.writeString(file, PemFiles.text(next));
        assertThat(trust.getAcceptedIssuers()).containsExactly(next);
    }

    @Test
    void aBundleMayHaveBrokenBlocksButAFileMayNot() throws Exception {
        String broken = "# old\n-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n";
        String pem = broken + PemFiles.text(root.key()) + PemFiles.text(root.certificate());

        assertThat(ClientTls.bundle(pem.getBytes(US_ASCII))).containsExactly(root.certificate());
        assertThatThrownBy(() -> ClientTls.bundle(broken.getBytes(US_ASCII)))
                .hasMessage("there is no certificate in it");
        assertThatThrownBy(() -> PemFiles.certificates("ca.crt", pem))
                .hasMessageStartingWith("ca.crt holds no usable certificate in line 2: ");
    }

    private void assertRefused(Identity server, String why) {
        assertThatThrownBy(() -> shakeHands(client("hook"), server)).hasMessageContaining(why);
    }

    private SSLEngine client(String host) throws Exception {
        return ClientTls.trusting(root.chain(), Optional.empty()).createSSLEngine(host, 443);
    }

    /// Returns the side of the server, which takes any certificate of the client.
    private static SSLEngine shakeHands(SSLEngine client, Identity identity) throws Exception {
        SSLEngine server = ClientTls.trustingAll(Optional.of(identity)).createSSLEngine();
        server.setUseClientMode(false);
        server.setWantClientAuth(true);
        client.setUseClientMode(true);
        ByteBuffer toServer = ByteBuffer.allocate(1 << 16);
        ByteBuffer toClient = ByteBuffer.allocate(1 << 16);
        for (int round = 0; round < 20; round++) {
            step(client, toClient, toServer);
            step(server, toServer, toClient);
        }
        assertThat(server.getSession().getProtocol()).isEqualTo("TLSv1.3");
        return server;
    }

    private static void step(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws Exception {
        engine.wrap(ByteBuffer.allocate(0), out);
        engine.unwrap(in.flip(), ByteBuffer.allocate(1 << 15));
        in.compact();
        for (Runnable task = engine.getDelegatedTask();
                task != null;
                task = engine.getDelegatedTask()) {
            task.run();
        }
    }
}
