package io.leme.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.config.ServiceSettings;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.process.KeyFolders;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Which names the certificates of `leme up` have.
class UpCertificatesTest {
    private Path folder;

    @BeforeEach
    void chooseFolder(@TempDir Path root) {
        folder = new UpDataDirectory(root).keys();
    }

    @Test
    void podsReachTheGatewayByTheNamesOfItsService() throws Exception {
        prepare(open());

        assertThat(names(identity("server")))
                .contains(
                        "localhost",
                        "127.0.0.1",
                        "kubernetes",
                        "kubernetes.default",
                        "kubernetes.default.svc",
                        "kubernetes.default.svc.cluster.local",
                        "10.96.0.1");
    }

    /// Certificates of earlier versions have the names of the machine alone.
    @Test
    void aCertificateWithoutThemIsMadeAnewByTheSameAuthority() throws Exception {
        List<String> machine = UpCertificates.hosts("127.0.0.1");
        IdentityFiles old = open().identity("server", CertificateProfile.server("leme", machine));
        String authority = Files.readString(folder.resolve("ca.crt"));
        IdentityFiles peer = open().identity("peer", CertificateProfile.peer("leme-peer", machine));
        String peerBefore = Files.readString(peer.certificate());
        assertThat(names(old)).doesNotContain("kubernetes.default.svc");

        prepare(open());

        assertThat(names(identity("server"))).contains("kubernetes.default.svc", "10.96.0.1");
        assertThat(Files.readString(folder.resolve("ca.crt"))).isEqualTo(authority);
        X509Certificate server = identity("server").read().certificate();
        server.verify(PemFiles.certificates(folder.resolve("ca.crt")).getFirst().getPublicKey());
        assertThat(Files.readString(identity("peer").certificate())).isEqualTo(peerBefore);

        String made = Files.readString(identity("server").certificate());
        prepare(open());
        assertThat(Files.readString(identity("server").certificate()))
                .as("made once")
                .isEqualTo(made);
    }

    @Test
    void aRenewalKeepsTheKeyOfServiceAccountTokens() throws Exception {
        var now = new AtomicReference<>(Instant.now());
        PkiDirectory directory = PkiDirectory.open(folder, now::get, new SecureRandom());
        prepare(directory, "192.0.2.1");
        IdentityFiles kubelets = UpCertificates.kubeletClient(directory);
        String tokenKey = Files.readString(identity("service-accounts").key());

        now.set(now.get().plus(Duration.ofDays(400)));
        directory.renew();

        for (IdentityFiles each : List.of(identity("server"), identity("admin"), kubelets)) {
            assertThat(each.read().certificate().getNotAfter()).isAfter(now.get());
        }
        assertThat(names(identity("server"))).contains("192.0.2.1");
        assertThat(UpCertificates.serviceAccounts(directory).key()).hasContent(tokenKey);
    }

    private static void prepare(PkiDirectory keys, String... advertised) {
        UpCertificates.prepare(
                keys,
                "127.0.0.1",
                ServiceSettings.STANDARD.networks(),
                /* hasToken= */ true,
                List.of(advertised));
    }

    private IdentityFiles identity(String name) {
        return new UpDataDirectory(folder.resolveSibling("")).identity(name);
    }

    private PkiDirectory open() {
        return KeyFolders.open(folder);
    }

    private static List<String> names(IdentityFiles files) throws CertificateParsingException {
        return files.read().certificate().getSubjectAlternativeNames().stream()
                .map(each -> String.valueOf(each.get(1)))
                .toList();
    }
}
