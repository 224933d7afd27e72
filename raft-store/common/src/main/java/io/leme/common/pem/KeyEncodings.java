package io.leme.common.pem;

import java.io.IOException;
import java.security.PrivateKey;
import java.security.PublicKey;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.crypto.params.AsymmetricKeyParameter;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.params.RSAKeyParameters;
import org.bouncycastle.crypto.params.RSAPrivateCrtKeyParameters;
import org.bouncycastle.crypto.util.PrivateKeyFactory;
import org.bouncycastle.crypto.util.SubjectPublicKeyInfoFactory;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;

/// Decodes keys in the formats that OpenSSL writes. Malformed input also causes the unchecked
/// exceptions of BouncyCastle.
final class KeyEncodings {
    private static final AlgorithmIdentifier RSA =
            new AlgorithmIdentifier(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE);

    private KeyEncodings() {}

    /// Reads PKCS #1, SEC 1 or PKCS #8. As in Go, the content tells which, and not the label.
    static PrivateKey privateKey(byte[] der) throws IOException {
        return converter().getPrivateKey(privateKeyInfo(der));
    }

    private static PrivateKeyInfo privateKeyInfo(byte[] der) throws IOException {
        ASN1Sequence key = ASN1Sequence.getInstance(der);
        return switch (key.getObjectAt(1)) {
            case ASN1Integer _ -> new PrivateKeyInfo(RSA, key);
            case ASN1OctetString _ ->
                    new PrivateKeyInfo(
                            new AlgorithmIdentifier(
                                    X9ObjectIdentifiers.id_ecPublicKey,
                                    ECPrivateKey.getInstance(key).getParametersObject()),
                            key);
            default -> PrivateKeyInfo.getInstance(key);
        };
    }

    /// Reads PKCS #1 or X.509.
    static PublicKey publicKey(byte[] der) throws IOException {
        ASN1Sequence key = ASN1Sequence.getInstance(der);
        return converter()
                .getPublicKey(
                        key.getObjectAt(0) instanceof ASN1Integer
                                ? new SubjectPublicKeyInfo(RSA, key)
                                : SubjectPublicKeyInfo.getInstance(key));
    }

    /// Computes the public key of a private one.
    static PublicKey publicKeyOf(byte[] privateKey) throws IOException {
        AsymmetricKeyParameter key =
                switch (PrivateKeyFactory.createKey(privateKeyInfo(privateKey))) {
                    case RSAPrivateCrtKeyParameters rsa ->
                            new RSAKeyParameters(false, rsa.getModulus(), rsa.getPublicExponent());
                    case ECPrivateKeyParameters ec ->
                            new ECPublicKeyParameters(
                                    ec.getParameters().getG().multiply(ec.getD()),
                                    ec.getParameters());
                    case Ed25519PrivateKeyParameters edwards -> edwards.generatePublicKey();
                    default -> throw new IOException("it is not RSA, ECDSA or Ed25519");
                };
        return converter()
                .getPublicKey(SubjectPublicKeyInfoFactory.createSubjectPublicKeyInfo(key));
    }

    /// Maps elliptic curve keys to the algorithm `EC`. By default they are looked up as `ECDSA`
    /// where BouncyCastle is registered as a provider, as the official Kubernetes client does, and
    /// the JDK's TLS ignores such keys.
    private static JcaPEMKeyConverter converter() {
        return new JcaPEMKeyConverter()
                .setAlgorithmMapping(X9ObjectIdentifiers.id_ecPublicKey, "EC");
    }
}
