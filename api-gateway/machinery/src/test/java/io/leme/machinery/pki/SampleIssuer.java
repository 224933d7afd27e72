package io.leme.machinery.pki;

import io.leme.common.tls.Identity;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/// Issues certificates with any content, which [CertificateAuthority] would not.
///
/// @param end of the validity of all certificates
public record SampleIssuer(Instant end) {
    public static Extension authority(int pathLength) throws IOException {
        return extension(Extension.basicConstraints, new BasicConstraints(pathLength));
    }

    public static Extension onlyFor(KeyPurposeId purpose) throws IOException {
        return extension(Extension.extendedKeyUsage, new ExtendedKeyUsage(purpose));
    }

    public static Extension host(String name) throws IOException {
        return extension(
                Extension.subjectAlternativeName,
                new GeneralNames(new GeneralName(GeneralName.dNSName, name)));
    }

    private static Extension extension(ASN1ObjectIdentifier type, ASN1Encodable value)
            throws IOException {
        return Extension.create(type, false, value);
    }

    public Identity root(String subject, Extension... extensions)
            throws IOException, GeneralSecurityException {
        return issue(Optional.empty(), new X500Name(subject), extensions);
    }

    /// Its chain ends with that of the issuer.
    public Identity below(Identity issuer, String subject, Extension... extensions)
            throws IOException, GeneralSecurityException {
        return issue(Optional.of(issuer), new X500Name(subject), extensions);
    }

    public Identity issue(Optional<Identity> issuer, X500Name subject, Extension... extensions)
            throws IOException, GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        KeyPair keys = generator.generateKeyPair();
        var builder =
                new JcaX509v3CertificateBuilder(
                        issuer.map(SampleIssuer::subjectOf).orElse(subject),
                        BigInteger.ONE,
                        Date.from(end.minus(Duration.ofDays(100))),
                        Date.from(end),
                        subject,
                        keys.getPublic());
        for (Extension extension : extensions) {
            builder.addExtension(extension);
        }
        List<X509Certificate> chain =
                new ArrayList<>(issuer.map(Identity::chain).orElse(List.of()));
        try {
            var signer =
                    new JcaContentSignerBuilder("SHA256withECDSA")
                            .build(issuer.map(Identity::key).orElse(keys.getPrivate()));
            chain.addFirst(new JcaX509CertificateConverter().getCertificate(builder.build(signer)));
        } catch (OperatorCreationException e) {
            throw new GeneralSecurityException(e);
        }
        return new Identity(chain, keys.getPrivate());
    }

    private static X500Name subjectOf(Identity issuer) {
        return X500Name.getInstance(issuer.certificate().getSubjectX500Principal().getEncoded());
    }
}
