package io.leme.gateway.pki;

import java.io.IOException;
import java.security.PublicKey;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1String;
import org.bouncycastle.asn1.DERPrintableString;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import org.bouncycastle.pkcs.PKCSException;

/// A request for a certificate (PKCS #10) whose signature is verified. It has only what may go into
/// the certificate, so that those who check a request see all that will be certified.
public final class CertificateRequest {
    /// The attributes of a subject that Kubernetes certifies, in its order.
    private static final List<ASN1ObjectIdentifier> ATTRIBUTES =
            List.of(
                    BCStyle.C,
                    BCStyle.ST,
                    BCStyle.L,
                    BCStyle.STREET,
                    BCStyle.POSTAL_CODE,
                    BCStyle.O,
                    BCStyle.OU,
                    BCStyle.CN,
                    BCStyle.SERIALNUMBER);

    private final X500Name subject;
    private final PublicKey key;
    private final List<GeneralName> names;

    /// The kinds of subject alternative names that are certified.
    public enum NameKind {
        DNS(GeneralName.dNSName),
        EMAIL(GeneralName.rfc822Name),
        IP(GeneralName.iPAddress),
        URI(GeneralName.uniformResourceIdentifier);

        private final int tag;

        NameKind(int tag) {
            this.tag = tag;
        }
    }

    private CertificateRequest(PKCS10CertificationRequest request, PublicKey key) {
        this.subject = certifiedPart(request.getSubject());
        this.key = key;
        GeneralNames asked =
                GeneralNames.fromExtensions(
                        request.getRequestedExtensions(), Extension.subjectAlternativeName);
        this.names =
                Stream.ofNullable(asked)
                        .flatMap(all -> Stream.of(all.getNames()))
                        .filter(name ->
                                Stream.of(NameKind.values())
                                        .anyMatch(kind -> kind.tag == name.getTagNo()))
                        .toList();
    }

    /// @throws PkiException if the text is no request, or is not signed with the key in it
    // BouncyCastle reports malformed input by many unchecked exceptions.
    @SuppressWarnings("IllegalCatch")
    public static CertificateRequest parse(String pem) {
        PemBlocks.Block block =
                PemBlocks.in(pem).stream()
                        .findFirst()
                        .filter(first -> first.label().equals("CERTIFICATE REQUEST"))
                        .orElseThrow(() ->
                                new PkiException("PEM block type must be CERTIFICATE REQUEST"));
        try {
            var request = new PKCS10CertificationRequest(block.der());
            PublicKey key = PemFiles.converter().getPublicKey(request.getSubjectPublicKeyInfo());
            if (request.isSignatureValid(new JcaContentVerifierProviderBuilder().build(key))) {
                return new CertificateRequest(request, key);
            }
        } catch (IOException | OperatorCreationException | PKCSException | RuntimeException e) {
            throw new PkiException("unable to parse certificate request", e);
        }
        throw new PkiException("unable to verify certificate request signature");
    }

    /// Of several common names only the last is kept, as in Kubernetes.
    private static X500Name certifiedPart(X500Name asked) {
        var subject = new X500NameBuilder();
        for (ASN1ObjectIdentifier type : ATTRIBUTES) {
            List<String> values = values(asked, type);
            int first = type.equals(BCStyle.CN) ? Math.max(0, values.size() - 1) : 0;
            // Given as text, a value would be unescaped, and one with a leading # read as DER.
            values.subList(first, values.size())
                    .forEach(value -> subject.addRDN(type, encoded(value)));
        }
        return subject.build();
    }

    private static ASN1Encodable encoded(String value) {
        return DERPrintableString.isPrintableString(value)
                ? new DERPrintableString(value)
                : new DERUTF8String(value);
    }

    private static List<String> values(X500Name name, ASN1ObjectIdentifier type) {
        return Stream.of(name.getRDNs())
                .flatMap(rdn -> Stream.of(rdn.getTypesAndValues()))
                .filter(attribute -> attribute.getType().equals(type))
                .map(attribute -> ((ASN1String) attribute.getValue()).getString())
                .toList();
    }

    /// Empty if the subject has none.
    public String commonName() {
        return values(subject, BCStyle.CN).stream().findFirst().orElse("");
    }

    public List<String> organizations() {
        return values(subject, BCStyle.O);
    }

    public boolean has(NameKind kind) {
        return names.stream().anyMatch(name -> name.getTagNo() == kind.tag);
    }

    X500Name subject() {
        return subject;
    }

    PublicKey key() {
        return key;
    }

    List<GeneralName> names() {
        return names;
    }
}
