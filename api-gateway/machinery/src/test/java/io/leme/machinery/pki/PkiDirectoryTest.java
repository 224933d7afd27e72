package io.leme.machinery.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.common.file.DurableFiles;
import io.leme.common.tls.Identity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PkiDirectoryTest {
    private static final Instant START = Instant.parse("2026-11-22T12:00:00Z");
    private static final CertificateProfile ADMIN =
            CertificateProfile.client("leme-admin", "system:masters");
    private static final CertificateProfile SERVER =
            CertificateProfile.server("leme", List.of("localhost", "127.0.0.1", "::1"));

    @TempDir Path temporary;

    @Test
    void anIdentityIsSignedByTheAuthorityAndSaysWhatItWasAskedTo() throws Exception {
        X509Certificate certificate = read(open(START).identity("server", SERVER));

        certificate.verify(authority().getPublicKey());
        assertThat(certificate.getSubjectX500Principal().getName()).isEqualTo("CN=leme");
        assertThat(certificate.getSubjectAlternativeNames())
                .extracting(name -> String.valueOf(name.get(1)))
                .containsExactly("localhost", "127.0.0.1", "0:0:0:0:0:0:0:1");
        assertThat(certificate.getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.1");
    }

    @Test
    void laterStartsUseWhatTheFirstMade() {
        X509Certificate admin = read(open(START).identity("admin", ADMIN));
        X509Certificate server = read(open(START).identity("server", SERVER));

        PkiDirectory later = open(START.plus(Duration.ofDays(300)));

        assertThat(read(later.identity("admin", ADMIN))).isEqualTo(admin);
        assertThat(read(later.identity("server", SERVER))).isEqualTo(server);
    }

    @Test
    @Tag("slow")
    void theRsaKeyOfAPersonIsKeptToo() {
        CertificateProfile person = CertificateProfile.person("somebody");
        X509Certificate first = read(open(START).identity("person", person));

        assertThat(first.getPublicKey().getAlgorithm()).isEqualTo("RSA");
        assertThat(read(open(START).identity("person", person))).isEqualTo(first);
    }

    @Test
    void privateKeysAreForTheirOwnerAlone() throws IOException {
        IdentityFiles admin = open(START).identity("admin", ADMIN);

        assertThat(mode(admin.key())).isEqualTo("rw-------");
        assertThat(mode(temporary.resolve("pki/ca.key"))).isEqualTo("rw-------");
        assertThat(mode(temporary.resolve("pki"))).isEqualTo("rwx------");
    }

    @Test
    void anIdentityNearItsEndIsIssuedAnewUnderTheSameAuthority() {
        X509Certificate first = read(open(START).identity("admin", ADMIN));
        X509Certificate authority = authority();

        X509Certificate second =
                read(open(START.plus(Duration.ofDays(340))).identity("admin", ADMIN));

        assertThat(second).isNotEqualTo(first);
        assertThat(authority()).isEqualTo(authority);
    }

    @Test
    void certificatesAreValidAgainWhenAWrongYearIsCorrected() {
        open(START.plus(Duration.ofDays(730))).identity("server", SERVER);

        assertThat(read(open(START).identity("server", SERVER)).getNotBefore()).isBefore(START);
        assertThat(authority().getNotBefore()).isBefore(START);
    }

    @Test
    void aFolderInUseRenewsWhatEndsSoon() {
        var now = new AtomicReference<>(START);
        PkiDirectory folder =
                PkiDirectory.open(temporary.resolve("pki"), now::get, new SecureRandom());
        IdentityFiles server = folder.identity("server", SERVER);
        Identity first = server.read();

        folder.renew();
        assertThat(server.read()).isEqualTo(first);

        now.set(START.plus(Duration.ofDays(340)));
        folder.renew();
        assertThat(server.read()).isNotEqualTo(first);
    }

    @Test
    void anIdentityThatIsToCarryOtherNamesIsIssuedAnew() {
        X509Certificate first = read(open(START).identity("server", SERVER));
        CertificateProfile moved =
                CertificateProfile.server("leme", List.of("localhost", "127.0.0.1", "elsewhere"));

        assertThat(read(open(START).identity("server", moved))).isNotEqualTo(first);
    }

    @Test
    void anIdentityWithoutItsKeyIsIssuedAnew() throws IOException {
        IdentityFiles files = open(START).identity("admin", ADMIN);
        X509Certificate first = read(files);
        Files.delete(files.key());

        assertThat(read(open(START).identity("admin", ADMIN))).isNotEqualTo(first);
    }

    @Test
    void anAuthorityWithoutItsKeyIsNotReplaced() throws IOException {
        open(START);
        Files.delete(temporary.resolve("pki/ca.key"));

        assertThatThrownBy(() -> open(START))
                .isInstanceOf(PkiException.class)
                .hasMessageContaining("ca.crt is there without")
                .hasMessageContaining("put the key back")
                .hasMessageContaining("move only ca.crt and ca.key away");
    }

    @Test
    void anExpiredAuthorityIsSaidToBe() {
        open(START);

        assertThatThrownBy(() -> open(START.plus(Duration.ofDays(4000))))
                .isInstanceOf(PkiException.class)
                .hasMessageContaining("ca.crt expired on 2036-11-19T12:00:00Z");
    }

    @Test
    void anAuthorityFromABootWithoutAClockOutlastsTheCorrection() {
        open(Instant.EPOCH).identity("server", SERVER);
        X509Certificate first = authority();

        assertThat(read(open(START).identity("server", SERVER)).getNotAfter()).isAfter(START);
        assertThat(authority()).isEqualTo(first);
    }

    @ParameterizedTest
    @CsvSource({"server, true", "server, false", "accounts, false", "ca, false"})
    void aKeyOfTheOperatorIsSetAside(String name, boolean withCertificate) throws IOException {
        var other = CertificateAuthority.create("company", START, new SecureRandom());
        Identity own = other.issue(SERVER, START);
        Path pki = Files.createDirectory(temporary.resolve("pki"));
        Files.writeString(pki.resolve(name + ".key"), PemFiles.keyText(own));
        if (withCertificate) {
            Files.writeString(pki.resolve(name + ".crt"), PemFiles.bundle(own.chain()));
        }

        PkiDirectory folder = open(START);
        folder.identity("server", SERVER);
        folder.signingKey("accounts", ADMIN);

        assertThat(keysSetAside())
                .singleElement()
                .satisfies(key -> assertThat(key).hasContent(PemFiles.keyText(own)));
    }

    @Test
    void generatedKeysAreReplacedWithoutACopyAlsoUnderANewAuthority() throws IOException {
        open(START).identity("admin", ADMIN);
        open(START.plus(Duration.ofDays(340))).identity("admin", ADMIN);
        Files.delete(temporary.resolve("pki/ca.crt"));
        Files.delete(temporary.resolve("pki/ca.key"));
        open(START.plus(Duration.ofDays(340))).identity("admin", ADMIN);

        assertThat(keysSetAside()).isEmpty();
    }

    private List<Path> keysSetAside() throws IOException {
        return DurableFiles.tree(temporary).stream()
                .filter(file -> file.toString().matches(".*/replaced-.*\\.key"))
                .toList();
    }

    private PkiDirectory open(Instant now) {
        Clock clock = Clock.fixed(now, ZoneOffset.UTC);
        return PkiDirectory.open(temporary.resolve("pki"), clock, new SecureRandom());
    }

    private X509Certificate authority() {
        return PemFiles.certificates(temporary.resolve("pki/ca.crt")).getFirst();
    }

    private static X509Certificate read(IdentityFiles files) {
        return files.read().certificate();
    }

    private static String mode(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }
}
