package io.leme.common.x509;

import io.leme.common.x509.CertificateExtensions.BasicConstraints;
import io.leme.common.x509.der.Der;
import io.leme.common.x509.der.DerStrings;
import java.math.BigInteger;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A certificate as Go's `x509.ParseCertificate` reads it. Two are equal if their bytes are.
public final class ParsedCertificate {
    private static final int VERSION_WITH_EXTENSIONS = 3;

    /// Serial number, signature algorithm, issuer and validity.
    private static final int FIELDS_BEFORE_SUBJECT = 4;

    private final byte[] encoded;
    private final SignedContent signed;
    private final int version;
    private final DistinguishedName issuer;
    private final Validity validity;
    private final DistinguishedName subject;
    private final PublicKeyInfo key;
    private final CertificateExtensions extensions;

    /// @throws CertificateParsingException if Go would not read it
    public ParsedCertificate(byte[] der) throws CertificateParsingException {
        this.encoded = der.clone();
        this.signed = new SignedContent(der);
        Der fields = signed.fields();
        this.version = version(fields.optional(Der.CONSTRUCTED_0));
        if (fields.next(Der.INTEGER).integer().signum() < 0) {
            throw new CertificateParsingException("x509: negative serial number");
        }
        if (!Arrays.equals(fields.next(Der.SEQUENCE).encoded(), signed.algorithmIdentifier())) {
            throw new CertificateParsingException(
                    "x509: inner and outer signature algorithm identifiers don't match");
        }
        this.issuer = DistinguishedName.ofCertificate(fields.next(Der.SEQUENCE));
        this.validity = Validity.parse(fields.next(Der.SEQUENCE));
        this.subject = DistinguishedName.ofCertificate(fields.next(Der.SEQUENCE));
        this.key = PublicKeyInfo.parse(fields.next(Der.SEQUENCE));
        this.extensions =
                new CertificateExtensions(
                        version == VERSION_WITH_EXTENSIONS ? extensionsIn(fields) : List.of());
    }

    public static ParsedCertificate of(X509Certificate certificate) throws CertificateException {
        return new ParsedCertificate(certificate.getEncoded());
    }

    /// Reads only the subject, for those who need it in each request.
    public static DistinguishedName subjectOf(X509Certificate certificate)
            throws CertificateException {
        Der fields = Der.of(certificate.getEncoded()).next(Der.SEQUENCE).next(Der.SEQUENCE);
        var _ = fields.optional(Der.CONSTRUCTED_0);
        for (int i = 0; i < FIELDS_BEFORE_SUBJECT; i++) {
            var _ = fields.next();
        }
        return DistinguishedName.ofCertificate(fields.next(Der.SEQUENCE));
    }

    private static int version(Optional<Der> field) throws CertificateParsingException {
        BigInteger index =
                field.isPresent() ? field.get().last(Der.INTEGER).integer() : BigInteger.ZERO;
        if (index.signum() < 0 || index.compareTo(BigInteger.TWO) > 0) {
            throw new CertificateParsingException("x509: invalid version");
        }
        return index.intValue() + 1;
    }

    /// The unique identifiers of issuer and subject may stand before them.
    private static List<Der> extensionsIn(Der fields) throws CertificateParsingException {
        var _ = fields.optional(Der.PRIMITIVE_0 + 1);
        var _ = fields.optional(Der.PRIMITIVE_0 + 2);
        Optional<Der> field = fields.optional(Der.CONSTRUCTED_0 + 3);
        return field.isPresent() ? field.get().next(Der.SEQUENCE).rest(Der.SEQUENCE) : List.of();
    }

    public DistinguishedName subject() {
        return subject;
    }

    public Instant notBefore() {
        return validity.notBefore();
    }

    public Instant notAfter() {
        return validity.notAfter();
    }

    /// Whether one of the alternative names matches a host name or an address.
    public boolean isFor(String host) {
        return HostNames.match(extensions.names(), host);
    }

    DistinguishedName issuer() {
        return issuer;
    }

    public AlternativeNames names() {
        return extensions.names();
    }

    /// Whether its basic constraints say that it belongs to a certificate authority.
    public boolean isAuthority() {
        return extensions.basicConstraints().map(BasicConstraints::authority).orElse(false);
    }

    public PublicKeyInfo key() {
        return key;
    }

    CertificateExtensions extensions() {
        return extensions;
    }

    /// Checks what every certificate of a chain needs, also the root.
    void checkUsable(Instant now) throws CertificateException {
        Optional<String> unhandled = extensions.unhandled();
        if (unhandled.isPresent()) {
            throw new CertificateException("x509: unhandled critical extension " + unhandled.get());
        }
        validity.check(now);
    }

    /// A certificate of a version without extensions can't say that it is an authority, and may
    /// sign nevertheless.
    void checkSignatureOn(ParsedCertificate child) throws CertificateException {
        boolean authority =
                extensions
                        .basicConstraints()
                        .map(BasicConstraints::authority)
                        .orElse(version < VERSION_WITH_EXTENSIONS);
        if (!authority || !extensions.signsCertificates()) {
            throw new CertificateException(
                    "x509: invalid signature: parent certificate cannot sign this kind of"
                            + " certificate");
        }
        child.signed.checkAsCertificate(key);
    }

    /// Whether both certify the same, whoever has signed them.
    boolean hasHolderOf(ParsedCertificate other) {
        return subject.equals(other.subject)
                && key.equals(other.key)
                && extensions.hasNamesOf(other.extensions);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ParsedCertificate parsed && Arrays.equals(encoded, parsed.encoded);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(encoded);
    }

    /// Names the certificate in messages.
    @Override
    public String toString() {
        String name = subject.commonName();
        return Quoted.text(name.isEmpty() ? String.join(", ", subject.organizations()) : name);
    }

    /// The period in which a certificate is valid, with both ends.
    private record Validity(Instant notBefore, Instant notAfter) {
        private static final int UTC_TIME = 0x17;
        private static final int GENERALIZED_TIME = 0x18;
        private static final Pattern TIME =
                Pattern.compile("(\\d{4})(\\d\\d)(\\d\\d)(\\d\\d)(\\d\\d)(\\d\\d)?(Z|[+-]\\d{4})");

        static Validity parse(Der times) throws CertificateParsingException {
            return new Validity(time(times.next()), time(times.next()));
        }

        /// A UTCTime has the years 1950 to 2049, and may lack the seconds.
        private static Instant time(Der element) throws CertificateParsingException {
            String text = DerStrings.ascii(element);
            boolean shortYear = element.tag() == UTC_TIME;
            String century = text.compareTo("5") < 0 ? "20" : "19";
            Matcher time = TIME.matcher(shortYear ? century + text : text);
            if (!time.matches()
                    || !(shortYear
                            || (element.tag() == GENERALIZED_TIME && time.group(6) != null))) {
                throw new CertificateParsingException("x509: malformed time");
            }
            try {
                return LocalDateTime.of(
                                number(time, 1),
                                number(time, 2),
                                number(time, 3),
                                number(time, 4),
                                number(time, 5),
                                number(time, 6))
                        .toInstant(ZoneOffset.of(time.group(7)));
            } catch (DateTimeException noDate) {
                throw new CertificateParsingException("x509: malformed time", noDate);
            }
        }

        private static int number(Matcher time, int group) {
            String digits = time.group(group);
            return digits == null ? 0 : Integer.parseInt(digits);
        }

        void check(Instant now) throws CertificateException {
            boolean early = now.isBefore(notBefore);
            if (early || now.isAfter(notAfter)) {
                throw new CertificateException(
                        "x509: certificate has expired or is not yet valid: current time %s is %s"
                                .formatted(
                                        now.truncatedTo(ChronoUnit.SECONDS),
                                        early ? "before " + notBefore : "after " + notAfter));
            }
        }
    }
}
