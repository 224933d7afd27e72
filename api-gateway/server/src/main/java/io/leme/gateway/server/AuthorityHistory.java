package io.leme.gateway.server;

import io.leme.common.file.DurableFiles;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The CAs that a gateway with generated keys has had during replacements. They tell a CA that it
/// has withdrawn from one of another server. They are kept in a file, because the gateway may be
/// down when the old CA is dropped.
///
/// Threads: one at a time.
final class AuthorityHistory {
    private static final Logger LOG = LoggerFactory.getLogger(AuthorityHistory.class);
    private static final int MAX_AUTHORITIES = 32;

    private final Path file;

    /// The latest first.
    private List<X509Certificate> known = List.of();

    /// @param root the file of the generated CA
    AuthorityHistory(Path root) {
        file = root.resolveSibling("ca-history.pem");
        try {
            if (Files.exists(file)) {
                known = PemFiles.certificates(file);
            }
        } catch (PkiException unreadable) {
            LOG.warn("Replaced CAs may stay published: {}", unreadable.getMessage());
        }
    }

    /// Records the current CAs, and returns all earlier ones.
    ///
    /// @param replacing whether the gateway has an old and a new CA
    Set<X509Certificate> update(List<X509Certificate> current, boolean replacing) {
        List<X509Certificate> before = known;
        known =
                Stream.concat(current.stream(), before.stream())
                        .distinct()
                        .limit(MAX_AUTHORITIES)
                        .toList();
        if (replacing && !known.equals(before)) {
            try {
                DurableFiles.writePublic(file, PemFiles.bundle(known));
            } catch (PkiException | UncheckedIOException failure) {
                LOG.warn("Replaced CAs may stay published: {}", failure.getMessage());
            }
        }
        return known.stream().filter(each -> !current.contains(each)).collect(Collectors.toSet());
    }
}
