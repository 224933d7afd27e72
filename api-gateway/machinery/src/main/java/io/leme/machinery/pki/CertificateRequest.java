package io.leme.machinery.pki;

import io.leme.common.pem.PemBlock;
import io.leme.common.x509.AlternativeNames;
import io.leme.common.x509.DistinguishedName;
import io.leme.common.x509.PublicKeyInfo;
import io.leme.common.x509.SignedContent;
import io.leme.common.x509.der.Der;
import io.leme.common.x509.der.EncodedExtension;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A request for a certificate (PKCS #10), as Go reads it. Validation, admission, the approver and
/// the signer all read requests by this class, and it has only what may go into the certificate. So
/// those who check a request see all that will be certified.
public final class CertificateRequest {
    private static final String LABEL = "CERTIFICATE REQUEST";
    private static final String EXTENSION_REQUEST = "1.2.840.113549.1.9.14";

    private final SignedContent signed;
    private final DistinguishedName subject;
    private final PublicKeyInfo key;
    private final AlternativeNames names;

    /// The kinds of subject alternative names that are certified.
    public enum NameKind {
        DNS,
        EMAIL,
        IP,
        URI
    }

    CertificateRequest(byte[] der) throws CertificateParsingException {
        this.signed = new SignedContent(der);
        Der fields = signed.fields();
        var _ = fields.next(Der.INTEGER).integer();
        this.subject = DistinguishedName.ofRequest(fields.next(Der.SEQUENCE));
        this.key = PublicKeyInfo.parse(fields.next(Der.SEQUENCE));
        EncodedExtension asked =
                extensions(fields.next(Der.CONSTRUCTED_0)).get(AlternativeNames.EXTENSION);
        this.names = asked == null ? AlternativeNames.NONE : AlternativeNames.parse(asked.value());
    }

    /// Does not check the signature.
    ///
    /// @param field `spec.request` of an object: PEM in base64
    /// @throws PkiException if its first block is no request
    public static CertificateRequest parse(String field) {
        PemBlock block =
                PemBlock.strict(PemFiles.ofField(field)).stream()
                        .findFirst()
                        .filter(first -> first.label().equals(LABEL))
                        .orElseThrow(() -> new PkiException("PEM block type must be " + LABEL));
        try {
            return new CertificateRequest(block.der());
        } catch (CertificateParsingException e) {
            throw new PkiException(String.valueOf(e.getMessage()), e);
        }
    }

    /// Why `spec.request` of a new object is not valid; empty if it is. A second request in the
    /// text is refused, because the programs of approvers and signers differ in which one they
    /// take.
    public static Optional<String> problem(String field) {
        String text = new String(PemFiles.ofField(field), StandardCharsets.ISO_8859_1);
        if (text.indexOf("-----BEGIN " + LABEL) != text.lastIndexOf("-----BEGIN " + LABEL)) {
            return Optional.of("must have only one PEM block of the type " + LABEL);
        }
        try {
            return parse(field).signatureProblem();
        } catch (PkiException invalid) {
            return Optional.of(String.valueOf(invalid.getMessage()));
        }
    }

    private static Map<String, EncodedExtension> extensions(Der attributes)
            throws CertificateParsingException {
        Map<String, EncodedExtension> byType = new HashMap<>();
        while (attributes.hasNext()) {
            for (Der each : requestedIn(attributes.next())) {
                var extension = new EncodedExtension(each);
                if (byType.put(extension.type(), extension) != null) {
                    throw new CertificateParsingException(
                            "x509: certificate request contains duplicate requested extensions");
                }
            }
        }
        return byType;
    }

    /// An attribute that is malformed itself is ignored, and so are all values but the first.
    private static List<Der> requestedIn(Der attribute) throws CertificateParsingException {
        Der value;
        try {
            if (attribute.tag() != Der.SEQUENCE
                    || !attribute.nextIdentifier().equals(EXTENSION_REQUEST)) {
                return List.of();
            }
            Der values = attribute.next(Der.SET);
            value = values.next();
            while (values.hasNext()) {
                var _ = values.next();
            }
        } catch (CertificateParsingException malformed) {
            return List.of();
        }
        return Der.of(value.encoded()).next(Der.SEQUENCE).rest(Der.SEQUENCE);
    }

    /// Why the request is not signed with the key in it; empty if it is.
    public Optional<String> signatureProblem() {
        try {
            signed.checkAsRequest(key);
            return Optional.empty();
        } catch (CertificateException invalid) {
            return Optional.of(String.valueOf(invalid.getMessage()));
        }
    }

    public CertificateSubject subject() {
        return CertificateSubject.of(subject);
    }

    public boolean has(NameKind kind) {
        List<?> ofKind =
                switch (kind) {
                    case DNS -> names.dnsNames();
                    case EMAIL -> names.emails();
                    case IP -> names.addresses();
                    case URI -> names.uris();
                };
        return !ofKind.isEmpty();
    }

    DistinguishedName name() {
        return subject;
    }

    PublicKeyInfo key() {
        return key;
    }

    AlternativeNames names() {
        return names;
    }
}
