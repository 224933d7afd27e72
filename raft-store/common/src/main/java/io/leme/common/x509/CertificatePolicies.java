package io.leme.common.x509;

import io.leme.common.x509.der.Der;
import io.leme.common.x509.der.EncodedExtension;
import java.security.cert.CertificateParsingException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The four extensions of a certificate that are about policies. [CertificateExtensions] fills it,
/// and [PolicyCheck] reads it.
final class CertificatePolicies {
    /// The value of a limit that the certificate does not set.
    private static final int UNLIMITED = Integer.MAX_VALUE;

    private static final String POLICIES = "2.5.29.32";
    private static final String MAPPINGS = "2.5.29.33";
    private static final String CONSTRAINTS = "2.5.29.36";
    private static final String INHIBIT_ANY = "2.5.29.54";

    final Set<String> policies = new HashSet<>();

    /// For a policy of the issuer, those of the subject that stand for it.
    final Map<String, Set<String>> mappings = new HashMap<>();

    // Each is the number of further certificates after which its rule holds.
    int requireExplicitPolicy = UNLIMITED;
    int inhibitMapping = UNLIMITED;
    int inhibitAnyPolicy = UNLIMITED;

    /// Returns false for an extension that is not about policies.
    boolean read(EncodedExtension extension) throws CertificateParsingException {
        switch (extension.type()) {
            case POLICIES -> readPolicies(extension.element(Der.SEQUENCE));
            case MAPPINGS -> readMappings(extension.element(Der.SEQUENCE));
            case CONSTRAINTS -> {
                Der limits = extension.element(Der.SEQUENCE);
                requireExplicitPolicy = limit(limits.optional(Der.PRIMITIVE_0));
                inhibitMapping = limit(limits.optional(Der.PRIMITIVE_0 + 1));
            }
            case INHIBIT_ANY ->
                    inhibitAnyPolicy = limit(Optional.of(extension.element(Der.INTEGER)));
            default -> {
                return false;
            }
        }
        return true;
    }

    private void readPolicies(Der list) throws CertificateParsingException {
        for (Der policy : list.rest(Der.SEQUENCE)) {
            String type = policy.next(Der.OBJECT_IDENTIFIER).identifier();
            Der.require(policies.add(type), "x509: invalid certificate policies");
        }
    }

    private void readMappings(Der list) throws CertificateParsingException {
        for (Der mapping : list.rest(Der.SEQUENCE)) {
            String ofIssuer = mapping.next(Der.OBJECT_IDENTIFIER).identifier();
            mappings.computeIfAbsent(ofIssuer, _ -> new HashSet<>())
                    .add(mapping.next(Der.OBJECT_IDENTIFIER).identifier());
        }
    }

    private static int limit(Optional<Der> given) throws CertificateParsingException {
        long value = given.isPresent() ? given.get().int64() : UNLIMITED;
        return value < 0 ? UNLIMITED : (int) Math.min(value, UNLIMITED);
    }
}
