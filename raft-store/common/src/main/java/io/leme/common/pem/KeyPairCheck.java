package io.leme.common.pem;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.util.Optional;
import org.bouncycastle.asn1.ASN1BitString;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;

/// Checks that a private key belongs to a certificate. Compares the public keys that both contain,
/// because the first signature with an elliptic curve takes a noticeable part of a start. A key
/// without one has to sign something that the certificate verifies.
public final class KeyPairCheck {
    private static final byte[] SAMPLE = {1, 2, 3, 4};
    private static final byte UNCOMPRESSED = 4;

    private KeyPairCheck() {}

    public static boolean isPair(X509Certificate certificate, PrivateKey key) {
        PublicKey certified = certificate.getPublicKey();
        if (key instanceof RSAKey secret && certified instanceof RSAKey open) {
            return secret.getModulus().equals(open.getModulus());
        }
        var encoded = SubjectPublicKeyInfo.getInstance(certified.getEncoded());
        return pointIn(key)
                .map(point -> point.equals(encoded.getPublicKeyData()))
                .orElseGet(() -> verifiesSignature(certified, key));
    }

    /// The public key that a private elliptic curve key may contain (RFC 5915), unless it is
    /// compressed.
    private static Optional<ASN1BitString> pointIn(PrivateKey key) {
        if (!key.getAlgorithm().equals("EC")) {
            return Optional.empty();
        }
        byte[] sec1 = PrivateKeyInfo.getInstance(key.getEncoded()).getPrivateKey().getOctets();
        return Optional.ofNullable(ECPrivateKey.getInstance(sec1).getPublicKey())
                .filter(point -> point.getBytes()[0] == UNCOMPRESSED);
    }

    private static boolean verifiesSignature(PublicKey certified, PrivateKey key) {
        String algorithm = key.getAlgorithm().equals("EC") ? "SHA256withECDSA" : key.getAlgorithm();
        try {
            Signature signing = Signature.getInstance(algorithm);
            signing.initSign(key);
            signing.update(SAMPLE);
            byte[] signed = signing.sign();
            Signature verifying = Signature.getInstance(algorithm);
            verifying.initVerify(certified);
            verifying.update(SAMPLE);
            return verifying.verify(signed);
        } catch (GeneralSecurityException mismatch) {
            return false;
        }
    }
}
