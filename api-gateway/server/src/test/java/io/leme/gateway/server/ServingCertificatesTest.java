package io.leme.gateway.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.config.SniCertificate;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServingCertificatesTest {
    @TempDir Path folder;

    @Test
    void configuredNamesComeFirstAndThenTheEarlierCertificate() {
        var certificates =
                new ServingCertificates(
                        pair("standard", "e.test"),
                        List.of(
                                new SniCertificate(
                                        pair("one.test", "a.test", "b.test", "127.0.0.1"),
                                        List.of()),
                                new SniCertificate(
                                        pair("Not a host", "b.test", "*.c.test"), List.of()),
                                new SniCertificate(
                                        pair("three.test", "d.test", "e.test", "x.c.test"),
                                        List.of("A.test", "10.0.0.1"))),
                        List.of());

        assertThat(
                        certificates.current().byName().entrySet().stream()
                                .map(each ->
                                        each.getKey()
                                                + " "
                                                + each.getValue()
                                                        .certificate()
                                                        .getSubjectX500Principal()))
                .containsExactlyInAnyOrder(
                        "one.test CN=one.test",
                        "b.test CN=one.test",
                        "*.c.test CN=Not a host",
                        "a.test CN=three.test",
                        "three.test CN=three.test",
                        "d.test CN=three.test",
                        "10.0.0.1 CN=three.test");
    }

    @Test
    void aCertificateFollowsItsLinksButNotToBrokenFiles() throws IOException {
        IdentityFiles before = pair("before");
        IdentityFiles after = pair("after");
        IdentityFiles named = pair("named.test");
        var links = new IdentityFiles(folder.resolve("tls.crt"), folder.resolve("tls.key"));
        link(links.certificate(), before.certificate());
        link(links.key(), before.key());
        var certificates =
                new ServingCertificates(
                        links, List.of(new SniCertificate(named, List.of())), List.of());
        assertThat(certificates.reload()).isFalse();

        link(links.certificate(), after.certificate());
        Files.delete(named.key());
        assertThat(certificates.reload()).as("with the key of another one").isFalse();
        assertThat(certificates.current().chain())
                .isEqualTo(PemFiles.certificates(before.certificate()));

        link(links.key(), after.key());
        assertThat(certificates.reload()).isTrue();
        assertThat(certificates.current().chain())
                .isEqualTo(PemFiles.certificates(after.certificate()));
        assertThat(certificates.current().byName()).containsOnlyKeys("named.test");
    }

    private static void link(Path link, Path target) throws IOException {
        Files.deleteIfExists(link);
        Files.createSymbolicLink(link, target);
    }

    private IdentityFiles pair(String name, String... hosts) {
        IdentityFiles files =
                PkiDirectory.open(folder.resolve("pki"), Clock.systemUTC(), new SecureRandom())
                        .identity(
                                name,
                                CertificateProfile.server(
                                        name,
                                        hosts.length == 0 ? List.of("127.0.0.1") : List.of(hosts)));
        return files;
    }
}
