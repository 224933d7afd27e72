package io.leme.common.x509;

import static io.leme.common.x509.der.Der.require;

import io.leme.common.x509.der.Der;
import io.leme.common.x509.der.StringType;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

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
        require(fields.next(Der.INTEGER).integer().signum() >= 0, "x509: negative serial number");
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
        long index = field.isPresent() ? field.get().last(Der.INTEGER).int64() : 0;
        require(index >= 0 && index < VERSION_WITH_EXTENSIONS, "x509: invalid version");
        return (int) index + 1;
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
        return extensions.isAuthority();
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
        boolean authority = isAuthority() || version < VERSION_WITH_EXTENSIONS;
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
                && Arrays.equals(key.encoded(), other.key.encoded())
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
        private static final String MALFORMED = "x509: malformed time";
        private static final DateTimeFormatter TIME =
                DateTimeFormatter.ofPattern("uuuuMMddHHmmssXX", Locale.ROOT);

        static Validity parse(Der times) throws CertificateParsingException {
            return new Validity(time(times.next()), time(times.next()));
        }

        /// A UTCTime has the years 1950 to 2049, and may lack the seconds.
        private static Instant time(Der element) throws CertificateParsingException {
            String text = StringType.IA5.read(element);
            if (element.tag() == UTC_TIME) {
                String century = text.compareTo("5") < 0 ? "20" : "19";
                text = century + text.replaceFirst("(?<=^\\d{10})(?=\\D)", "00");
            } else {
                require(element.tag() == GENERALIZED_TIME, MALFORMED);
            }
            try {
                OffsetDateTime time = OffsetDateTime.parse(text, TIME);
                require(
                        Character.isDigit(text.charAt(0)) && TIME.format(time).equals(text),
                        MALFORMED);
                return time.toInstant();
            } catch (DateTimeException noDate) {
                throw new CertificateParsingException(MALFORMED, noDate);
            }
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
