package io.leme.common.x509;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Certificates by their subjects. Several may have the same subject.
final class CertificatePool {
    private final Map<DistinguishedName, Set<ParsedCertificate>> bySubject = new LinkedHashMap<>();

    CertificatePool(Collection<ParsedCertificate> certificates) {
        for (ParsedCertificate each : certificates) {
            bySubject.computeIfAbsent(each.subject(), _ -> new LinkedHashSet<>()).add(each);
        }
    }

    boolean contains(ParsedCertificate certificate) {
        return bySubject.getOrDefault(certificate.subject(), Set.of()).contains(certificate);
    }

    /// Those with the name of the child's issuer, the likeliest first. Key identifiers only give
    /// the order, because they may be wrong.
    List<ParsedCertificate> possibleIssuers(ParsedCertificate child) {
        return bySubject.getOrDefault(child.issuer(), Set.of()).stream()
                .sorted(
                        Comparator.comparingInt(
                                issuer -> child.extensions().keyDistance(issuer.extensions())))
                .toList();
    }
}
