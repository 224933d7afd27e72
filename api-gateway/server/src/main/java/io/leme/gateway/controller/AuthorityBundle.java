package io.leme.gateway.controller;

import io.leme.machinery.pki.PemFiles;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The part of one gateway in a bundle of CAs that several servers publish together.
///
/// @param current are added to the bundle
/// @param withdrawn are removed from it; those of other servers stay
public record AuthorityBundle(List<X509Certificate> current, Set<X509Certificate> withdrawn) {
    public AuthorityBundle {
        current = List.copyOf(current);
        withdrawn = Set.copyOf(withdrawn);
    }

    /// Skips what is no certificate.
    static List<X509Certificate> parse(String bundle) {
        return PemFiles.readableCertificates(bundle.getBytes(StandardCharsets.UTF_8));
    }

    /// Keeps the order, so that gateways whose files differ only in that write nothing.
    List<X509Certificate> mergedInto(List<X509Certificate> published) {
        return Stream.concat(
                        published.stream().filter(each -> !withdrawn.contains(each)),
                        current.stream())
                .distinct()
                .toList();
    }
}
