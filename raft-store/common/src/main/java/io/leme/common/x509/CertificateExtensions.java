package io.leme.common.x509;

import static io.leme.common.x509.der.Der.require;

import io.leme.common.x509.der.Der;
import io.leme.common.x509.der.EncodedExtension;
import java.security.cert.CertificateParsingException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The extensions of a certificate that count for a chain. It does not change once it is built.
final class CertificateExtensions {
    private static final String SUBJECT_KEY = "2.5.29.14";
    private static final String KEY_USAGE = "2.5.29.15";
    private static final String BASIC_CONSTRAINTS = "2.5.29.19";
    private static final String NAME_CONSTRAINTS = "2.5.29.30";
    private static final String REVOCATION_LISTS = "2.5.29.31";
    private static final String AUTHORITY_KEY = "2.5.29.35";
    private static final String EXTENDED_KEY_USAGE = "2.5.29.37";
    private static final String AUTHORITY_ACCESS = "1.3.6.1.5.5.7.1.1";
    private static final Set<String> NEVER_CRITICAL =
            Set.of(SUBJECT_KEY, AUTHORITY_KEY, AUTHORITY_ACCESS);

    private static final String ANY_PURPOSE = "2.5.29.37.0";
    private static final int CERTIFICATE_SIGNING = 0x04;

    private final CertificatePolicies policies = new CertificatePolicies();
    private final Set<String> purposes = new HashSet<>();
    private Optional<NameConstraints> nameConstraints = Optional.empty();
    private Optional<String> unhandled = Optional.empty();
    private AlternativeNames names = AlternativeNames.NONE;
    private byte[] encodedNames = {};
    private byte[] subjectKey = {};
    private byte[] authorityKey = {};
    private boolean signsCertificates = true;
    private boolean authority;
    private long maxIntermediates = Long.MAX_VALUE;

    CertificateExtensions(List<Der> all) throws CertificateParsingException {
        Set<String> seen = new HashSet<>();
        for (Der each : all) {
            var extension = new EncodedExtension(each);
            String type = extension.type();
            require(seen.add(type), "x509: duplicate extension " + type);
            if (extension.isCritical() && NEVER_CRITICAL.contains(type)) {
                throw new CertificateParsingException(
                        "x509: extension " + type + " incorrectly marked critical");
            }
            if (!read(extension) && extension.isCritical()) {
                unhandled = Optional.of(type);
            }
        }
    }

    /// Returns whether the extension is understood.
    private boolean read(EncodedExtension extension) throws CertificateParsingException {
        switch (extension.type()) {
            case SUBJECT_KEY -> subjectKey = extension.element(Der.OCTET_STRING).content();
            case AUTHORITY_KEY -> readAuthorityKey(extension.element(Der.SEQUENCE));
            case KEY_USAGE -> readKeyUsage(extension.element(Der.BIT_STRING).bits());
            case EXTENDED_KEY_USAGE -> readPurposes(extension.element(Der.SEQUENCE));
            case BASIC_CONSTRAINTS -> readBasicConstraints(extension.element(Der.SEQUENCE));
            case REVOCATION_LISTS -> checkRevocationLists(extension.element(Der.SEQUENCE));
            case AUTHORITY_ACCESS -> {
                for (Der access : extension.element(Der.SEQUENCE).rest(Der.SEQUENCE)) {
                    var _ = access.nextIdentifier();
                    var _ = access.optional(AlternativeNames.URI);
                }
            }
            case AlternativeNames.EXTENSION -> {
                encodedNames = extension.value();
                names = AlternativeNames.parse(encodedNames);
                return !names.isEmpty();
            }
            case NAME_CONSTRAINTS -> {
                nameConstraints = Optional.of(NameConstraints.parse(extension.value()));
                return !nameConstraints.get().hasOtherKinds();
            }
            default -> {
                return policies.read(extension);
            }
        }
        return true;
    }

    /// Go refuses a distribution point whose name is relative to the issuer.
    private static void checkRevocationLists(Der points) throws CertificateParsingException {
        for (Der point : points.rest(Der.SEQUENCE)) {
            Optional<Der> name = point.optional(Der.CONSTRUCTED_0);
            if (name.isPresent()) {
                Optional<Der> full = name.get().optional(Der.CONSTRUCTED_0);
                require(full.isPresent(), "x509: invalid CRL distribution point");
                while (full.get().optional(AlternativeNames.URI).isPresent()) {
                    // Go reads the leading URIs, so they must be whole.
                }
            }
        }
    }

    private void readAuthorityKey(Der fields) throws CertificateParsingException {
        authorityKey = fields.optional(Der.PRIMITIVE_0).map(Der::content).orElse(authorityKey);
    }

    /// An extension in which none of the nine bits is set restricts nothing.
    private void readKeyUsage(byte[] bits) {
        byte[] usage = Arrays.copyOf(bits, 2);
        boolean none = usage[0] == 0 && usage[1] >= 0;
        signsCertificates = none || (usage[0] & CERTIFICATE_SIGNING) != 0;
    }

    private void readPurposes(Der list) throws CertificateParsingException {
        while (list.hasNext()) {
            purposes.add(list.nextIdentifier());
        }
    }

    private void readBasicConstraints(Der fields) throws CertificateParsingException {
        authority = fields.nextFlag();
        Optional<Der> given = fields.optional(Der.INTEGER);
        maxIntermediates = given.isPresent() ? given.get().int64() : maxIntermediates;
        require(maxIntermediates >= 0, "x509: invalid basic constraints");
    }

    boolean allows(KeyPurpose purpose) {
        return purposes.isEmpty()
                || purposes.contains(ANY_PURPOSE)
                || purposes.contains(purpose.identifier());
    }

    boolean signsCertificates() {
        return signsCertificates;
    }

    boolean isAuthority() {
        return authority;
    }

    long maxIntermediates() {
        return maxIntermediates;
    }

    Optional<NameConstraints> nameConstraints() {
        return nameConstraints;
    }

    CertificatePolicies policies() {
        return policies;
    }

    /// The type of a critical extension that is not understood.
    Optional<String> unhandled() {
        return unhandled;
    }

    AlternativeNames names() {
        return names;
    }

    boolean hasNamesOf(CertificateExtensions other) {
        return Arrays.equals(encodedNames, other.encodedNames);
    }

    /// How well the key identifiers say that `issuer` has signed this certificate: 0 if they agree,
    /// 1 if one of them is missing, and 2 if they differ.
    int keyDistance(CertificateExtensions issuer) {
        if (Arrays.equals(authorityKey, issuer.subjectKey)) {
            return 0;
        }
        return authorityKey.length == 0 || issuer.subjectKey.length == 0 ? 1 : 2;
    }
}
