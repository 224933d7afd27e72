package io.leme.store.config;

import static io.leme.store.config.SettingsFixture.parse;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.leme.common.pem.PemFile;
import io.leme.store.config.PortTlsSettings.Parameters;
import io.leme.store.rpc.call.CommonName;
import io.leme.store.tls.ReloadingKeyManager;
import io.leme.store.tls.SelfSignedCertificate;
import io.leme.testbed.cluster.TestCertificates;
import io.leme.testbed.cluster.TestCertificates.Identity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Which certificates a port shows and accepts, for combinations of flags that etcd takes.
class TlsFlagsTest {
    private static final String HTTPS = "--listen-peer-urls=https://127.0.0.1:1,http://a:2";
    private static final String EXCHANGE = "ECDHE_ECDSA";

    @TempDir static Path directory;
    private static TestCertificates authority;
    private static Identity own;
    private static Identity other;

    @BeforeAll
    static void issue() {
        authority = new TestCertificates(directory);
        own = authority.issue("own");
        other = authority.issue("other");
    }

    @Test
    void withoutAnAuthorityEveryClientIsAcceptedAndServersNeedOneOfTheSystem() throws Exception {
        PortTlsSettings peer = peer("--peer-cert-allowed-cn=nobody");

        assertThat(peer.requiresClientCertificates()).isFalse();
        assertThat(peer.clientRules().commonNames()).containsExactly("nobody");
        peer.trustManager().checkClientTrusted(chain(other), EXCHANGE);
        assertThatExceptionOfType(CertificateException.class)
                .isThrownBy(() -> peer.trustManager().checkServerTrusted(chain(other), EXCHANGE));
    }

    @Test
    void requiredCertificatesWithoutAnAuthorityNeedOneOfTheSystem() throws Exception {
        PortTlsSettings peer = peer("--peer-client-cert-auth");

        assertThat(peer.requiresClientCertificates()).isTrue();
        assertRefused(peer.trustManager(), other);
    }

    @Test
    void oneOfSeveralNamesIsEnough() throws Exception {
        X509ExtendedTrustManager names = trusting("--peer-cert-allowed-cn=a,other,");

        names.checkClientTrusted(chain(other), EXCHANGE);
        assertRefused(names, own);
        trusting("--peer-cert-allowed-hostname=a,localhost")
                .checkClientTrusted(chain(own), EXCHANGE);
        assertRefused(trusting("--peer-cert-allowed-hostname=a,b"), own);
    }

    @Test
    void theNamesAlsoHoldForThePeersThatAreDialled() throws Exception {
        SSLEngine dialling = SSLContext.getDefault().createSSLEngine("localhost", 1);
        X509ExtendedTrustManager names = trusting("--peer-cert-allowed-cn=other");
        X509ExtendedTrustManager hosts = trusting("--peer-cert-allowed-hostname=a");

        names.checkServerTrusted(chain(other), EXCHANGE, dialling);
        assertThatExceptionOfType(CertificateException.class)
                .isThrownBy(() -> names.checkServerTrusted(chain(own), EXCHANGE, dialling))
                .withMessage("the certificate's common name is not other");
        assertThatExceptionOfType(CertificateException.class)
                .isThrownBy(() -> hosts.checkServerTrusted(chain(own), EXCHANGE, dialling))
                .withMessage("the certificate is not for a");
    }

    @Test
    void theLastOfSeveralCommonNamesCounts() throws Exception {
        Identity both = authority.issue("both", "first,CN=last");

        trusting("--peer-cert-allowed-cn=last").checkClientTrusted(chain(both), EXCHANGE);
        assertRefused(trusting("--peer-cert-allowed-cn=first"), both);
        assertThat(CommonName.of(chain(both)[0])).contains("last");
    }

    @Test
    void aMemberThatListensWithoutTlsKeepsItsCertificateForOthers() {
        StoreSettings settings =
                parse("--peer-cert-file=" + own.certificate(), "--peer-key-file=" + own.key());
        StoreSettings missing = parse("--peer-cert-file=/no/such", "--peer-key-file=/no/such");

        assertThat(settings.member().security().peer()).isPresent();
        assertThat(settings.warnings())
                .anyMatch(each -> each.contains("only connections to https"));
        assertThat(missing.member().security().peer()).isEmpty();
    }

    /// Like a change of its permissions, the repair changes neither the time nor the size of a
    /// file.
    @Test
    void aKeyThatCouldNotBeReadIsReadAgain() throws Exception {
        Identity files = authority.issue("renewed", "old");
        var keys = new ReloadingKeyManager(files.certificate(), files.key());
        var _ = authority.issue("renewed", "new");
        byte[] key = Files.readAllBytes(files.key());
        FileTime written = FileTime.from(Instant.EPOCH);

        Files.setLastModifiedTime(Files.write(files.key(), new byte[key.length]), written);
        assertThat(shownBy(keys)).isEqualTo("old");
        Files.setLastModifiedTime(Files.write(files.key(), key), written);
        assertThat(shownBy(keys)).isEqualTo("new");
    }

    private static String shownBy(ReloadingKeyManager keys) {
        X509Certificate[] chain = keys.getCertificateChain(keys.getServerAliases("EC", null)[0]);
        return CommonName.of(requireNonNull(chain)[0]).orElseThrow();
    }

    @Test
    void nobodyIsAcceptedUntilTheListOfRevocationsExists() throws Exception {
        X509ExtendedTrustManager trust =
                trusting("--peer-crl-file=" + directory.resolve("revoked.pem"));
        assertRefused(trust, other);

        authority.revoke(own);

        trust.checkClientTrusted(chain(other), EXCHANGE);
        assertThatExceptionOfType(CertificateException.class)
                .isThrownBy(() -> trust.checkServerTrusted(chain(own), EXCHANGE));
    }

    @Test
    void aPeerMayShowAnotherCertificateAsAClient() throws Exception {
        X509ExtendedKeyManager keys =
                peer(
                                "--peer-client-cert-file=" + other.certificate(),
                                "--peer-client-key-file=" + other.key())
                        .keyManager();

        String client = keys.getClientAliases("EC", null)[0];
        assertThat(keys.getCertificateChain(client)).isEqualTo(chain(other));
        assertThat(keys.getPrivateKey(client)).isEqualTo(new PemFile(other.key()).privateKey());
        assertThat(keys.getCertificateChain(keys.getServerAliases("EC", null)[0]))
                .isEqualTo(chain(own));
    }

    @Test
    void aGeneratedCertificateIsKeptUntilItExpiresAndNoneIsVerified() throws Exception {
        Path data = directory.resolve("data");
        StoreSettings settings =
                parse(HTTPS, "--peer-auto-tls", "--peer-client-cert-auth", "--data-dir=" + data);
        PortTlsSettings peer = settings.member().security().peer().orElseThrow();
        var files =
                new Identity(
                        data.resolve("fixtures/peer/cert.pem"),
                        data.resolve("fixtures/peer/key.pem"));

        var _ = peer.keyManager();
        X509Certificate[] first = chain(files);
        var _ = peer.keyManager();

        assertThat(chain(files)).isEqualTo(first);
        assertThat(first[0].getSubjectAlternativeNames())
                .map(name -> "" + name.get(1))
                .containsExactly("127.0.0.1", "a", "localhost");
        assertThat(Files.getPosixFilePermissions(files.key()))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        peer.trustManager().checkServerTrusted(chain(other), EXCHANGE);
        assertThat(settings.warnings()).singleElement().asString().contains("verifies no cert");

        new SelfSignedCertificate(files.certificate(), files.key())
                .ensure(List.of(), Instant.now().plus(Duration.ofDays(366)), 1);
        assertThat(chain(files)).isNotEqualTo(first);
    }

    @Test
    void theNameOfAPeerMayHaveAnUnderscore() throws Exception {
        var named = new Identity(directory.resolve("named.pem"), directory.resolve("named.key"));
        new SelfSignedCertificate(named.certificate(), named.key())
                .ensure(List.of("etcd_1"), Instant.now(), 1);
        X509ExtendedTrustManager trust =
                peer("--peer-trusted-ca-file=" + named.certificate()).trustManager();
        SSLEngine first = SSLContext.getDefault().createSSLEngine("etcd_1", 1);
        SSLEngine second = SSLContext.getDefault().createSSLEngine("etcd_2", 1);

        trust.checkServerTrusted(chain(named), EXCHANGE, first);
        assertThatExceptionOfType(CertificateException.class)
                .isThrownBy(() -> trust.checkServerTrusted(chain(named), EXCHANGE, second))
                .withMessage("x509: certificate is valid for etcd_1, not etcd_2");
        assertThatExceptionOfType(CertificateException.class)
                .isThrownBy(() ->
                        peer("--peer-trusted-ca-file=" + authority.authority())
                                .trustManager()
                                .checkServerTrusted(chain(named), EXCHANGE, first));
    }

    @Test
    void suitesMayHaveGosNamesAndNeverWidenTheChoice() {
        String suites =
                "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305,TLS_AES_128_GCM_SHA256,"
                        + "TLS_RSA_WITH_AES_256_GCM_SHA384,TLS_ECDHE_RSA_WITH_RC4_128_SHA";

        assertThat(peer("--cipher-suites=" + suites).parameters().cipherSuites())
                .containsExactly("TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256");
        assertThat(peer("--cipher-suites=TLS_AES_128_GCM_SHA256").parameters())
                .isEqualTo(new Parameters(List.of("TLSv1.3"), List.of()));
    }

    private static void assertRefused(X509ExtendedTrustManager trust, Identity client) {
        assertThatExceptionOfType(CertificateException.class)
                .isThrownBy(() -> trust.checkClientTrusted(chain(client), EXCHANGE));
    }

    private static X509ExtendedTrustManager trusting(String flag) throws IOException {
        return peer("--peer-trusted-ca-file=" + authority.authority(), flag).trustManager();
    }

    private static PortTlsSettings peer(String... more) {
        List<String> flags = new ArrayList<>(List.of(more));
        flags.add(HTTPS);
        flags.add("--peer-cert-file=" + own.certificate());
        flags.add("--peer-key-file=" + own.key());
        return parse(flags.toArray(String[]::new)).member().security().peer().orElseThrow();
    }

    private static X509Certificate[] chain(Identity identity) throws IOException {
        return new PemFile(identity.certificate()).certificates().toArray(X509Certificate[]::new);
    }
}
