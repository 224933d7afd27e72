package io.leme.common.tls;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/// Builds and signs an X.509 certificate with a random serial number.
public final class CertificateBuilder {
    private static final int SERIAL_NUMBER_BITS = 127;

    private final X509v3CertificateBuilder builder;
    private final SecureRandom random;

    /// @param key a SubjectPublicKeyInfo
    public CertificateBuilder(
            X500Name issuer,
            X500Name subject,
            byte[] key,
            Instant notBefore,
            Instant notAfter,
            SecureRandom random) {
        this.random = random;
        this.builder =
                new X509v3CertificateBuilder(
                        issuer,
                        new BigInteger(SERIAL_NUMBER_BITS, random).add(BigInteger.ONE),
                        Date.from(notBefore),
                        Date.from(notAfter),
                        subject,
                        SubjectPublicKeyInfo.getInstance(key));
    }

    /// @param algorithm `EC` for P-256, or `RSA` for 2048 bits
    public static KeyPair newKeys(String algorithm, SecureRandom random)
            throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(algorithm.equals("EC") ? 256 : 2048, random);
        return generator.generateKeyPair();
    }

    public CertificateBuilder extension(
            ASN1ObjectIdentifier type, boolean critical, ASN1Encodable value) throws IOException {
        builder.addExtension(type, critical, value);
        return this;
    }

    public CertificateBuilder authority(boolean isAuthority) throws IOException {
        return extension(Extension.basicConstraints, true, new BasicConstraints(isAuthority));
    }

    /// @param bits of [KeyUsage]; 0 adds nothing
    public CertificateBuilder keyUsage(int bits) throws IOException {
        return bits == 0 ? this : extension(Extension.keyUsage, true, new KeyUsage(bits));
    }

    public CertificateBuilder purposes(KeyPurposeId... purposes) throws IOException {
        return extension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
    }

    /// @param hosts DNS names and IP addresses
    public CertificateBuilder hosts(List<String> hosts) throws IOException {
        var names = hosts.stream().map(CertificateBuilder::name).toArray(GeneralName[]::new);
        return hosts.isEmpty()
                ? this
                : extension(Extension.subjectAlternativeName, false, new GeneralNames(names));
    }

    private static GeneralName name(String host) {
        int kind = IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName;
        return new GeneralName(kind, host);
    }

    public X509Certificate sign(PrivateKey signer) throws GeneralSecurityException {
        String algorithm =
                switch (signer.getAlgorithm()) {
                    case "RSA" -> "SHA256withRSA";
                    case "EC" -> "SHA256withECDSA";
                    default -> "Ed25519";
                };
        try {
            var content =
                    new JcaContentSignerBuilder(algorithm).setSecureRandom(random).build(signer);
            return new JcaX509CertificateConverter().getCertificate(builder.build(content));
        } catch (OperatorCreationException e) {
            throw new GeneralSecurityException(e);
        }
    }
}
