package io.leme.machinery.pki;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.x509.ChainVerifier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SystemAuthoritiesTest {
    @TempDir Path folder;

    @Test
    void eachVariableReplacesItsOwnPlaces() throws IOException {
        X509Certificate a = authority("a");
        X509Certificate b = authority("b");
        X509Certificate c = authority("c");
        Files.write(folder.resolve("c/junk"), new byte[] {-1, 0});
        var usual =
                new SystemAuthorities(
                        List.of(path("gone"), path("a/ca.crt"), path("c/ca.crt")),
                        List.of(path("b")));

        assertThat(usual.overriddenBy(Map.of("SSL_CERT_FILE", "")).read()).containsOnly(a, b);
        assertThat(usual.overriddenBy(Map.of("SSL_CERT_FILE", path("c/ca.crt"))).read())
                .containsOnly(c, b);
        assertThat(
                        usual.overriddenBy(Map.of("SSL_CERT_DIR", path("gone") + "::" + path("c")))
                                .read())
                .containsOnly(a, c);
    }

    @Test
    void theTrustStoreOfTheRuntimeCountsToo() throws GeneralSecurityException {
        var expected = new HashSet<>(ChainVerifier.ofPlatform().authorities());
        expected.add(authority("a"));

        assertThat(
                        SystemAuthorities.load(Map.of("SSL_CERT_FILE", path("a/ca.crt")), true)
                                .authorities())
                .hasSameElementsAs(expected);
    }

    private String path(String name) {
        return folder.resolve(name).toString();
    }

    private X509Certificate authority(String name) {
        var keys = PkiDirectory.open(folder.resolve(name), Clock.systemUTC(), new SecureRandom());
        return PemFiles.certificates(keys.authorityCertificate()).getFirst();
    }
}
