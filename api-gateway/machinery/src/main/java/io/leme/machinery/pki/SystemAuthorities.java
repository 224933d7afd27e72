package io.leme.machinery.pki;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.leme.common.x509.ChainVerifier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The authorities for a server that has none of its own: those that Go finds, and those of the
/// Java runtime.
///
/// @param files of which the first readable one counts
/// @param folders of which all files count
record SystemAuthorities(List<String> files, List<String> folders) {
    private static final Logger LOG = LoggerFactory.getLogger(SystemAuthorities.class);
    private static final SystemAuthorities USUAL =
            new SystemAuthorities(
                    List.of(
                            "/etc/ssl/certs/ca-certificates.crt",
                            "/etc/pki/tls/certs/ca-bundle.crt",
                            "/etc/ssl/ca-bundle.pem",
                            "/etc/pki/tls/cacert.pem",
                            "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
                            "/etc/ssl/cert.pem"),
                    List.of("/etc/ssl/certs", "/etc/pki/tls/certs"));

    /// As in Go, they are read once, when they are first needed.
    static ChainVerifier verifier() {
        return OfProcess.VERIFIER;
    }

    private static final class OfProcess {
        static final ChainVerifier VERIFIER =
                load(System.getenv(), System.getProperty("javax.net.ssl.trustStore") != null);
    }

    /// @param ownTrustStore whether the runtime was given one. It replaces the usual places,
    ///   because it may be meant to leave authorities out
    static ChainVerifier load(Map<String, String> environment, boolean ownTrustStore) {
        SystemAuthorities places =
                ownTrustStore ? new SystemAuthorities(List.of(), List.of()) : USUAL;
        List<X509Certificate> found = places.overriddenBy(environment).read();
        try {
            return ChainVerifier.ofPlatform().with(found);
        } catch (GeneralSecurityException unreadable) {
            LOG.warn("The trust store of the runtime can't be read: {}", unreadable.getMessage());
            return new ChainVerifier(found);
        }
    }

    SystemAuthorities overriddenBy(Map<String, String> environment) {
        String file = environment.getOrDefault("SSL_CERT_FILE", "");
        String folder = environment.getOrDefault("SSL_CERT_DIR", "");
        return new SystemAuthorities(
                file.isEmpty() ? files : List.of(file),
                folder.isEmpty() ? folders : List.of(folder.split(":")));
    }

    /// Skips what is missing, unreadable or no certificate.
    List<X509Certificate> read() {
        return Stream.concat(
                        files.stream().map(Path::of).flatMap(SystemAuthorities::content).limit(1),
                        folders.stream()
                                .filter(each -> !each.isEmpty())
                                .flatMap(SystemAuthorities::entries)
                                .flatMap(SystemAuthorities::content))
                // Most files are there twice, by a link that is named after their hash.
                .distinct()
                .flatMap(pem -> PemFiles.readableCertificates(pem.getBytes(ISO_8859_1)).stream())
                .toList();
    }

    private static Stream<Path> entries(String folder) {
        try (Stream<Path> all = Files.list(Path.of(folder))) {
            return all.filter(Files::isRegularFile).toList().stream();
        } catch (IOException | UncheckedIOException _) {
            return Stream.empty();
        }
    }

    private static Stream<String> content(Path file) {
        try {
            return Stream.of(Files.readString(file, ISO_8859_1));
        } catch (IOException _) {
            return Stream.empty();
        }
    }
}
