package io.leme.store.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import org.bouncycastle.asn1.ASN1BitString;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.jspecify.annotations.Nullable;

/// Checks that a private key belongs to a certificate. Compares the public keys that both contain,
/// because the first signature with an elliptic curve takes a noticeable part of a start. A key
/// without one has to sign something that the certificate verifies.
final class KeyPairCheck {
    private static final byte[] SAMPLE = {1, 2, 3, 4};
    private static final byte UNCOMPRESSED = 4;

    private KeyPairCheck() {}

    /// @throws UnusablePemException with the text `otherwise` when it does not
    static void require(X509Certificate certificate, PrivateKey key, String otherwise)
            throws UnusablePemException {
        PublicKey certified = certificate.getPublicKey();
        @Nullable Boolean sameKey = compare(certified, key);
        if (sameKey == null ? !verifiesSignature(certified, key, otherwise) : !sameKey) {
            throw new UnusablePemException(otherwise);
        }
    }

    /// Null if the private key does not contain the public one, or as a compressed point.
    private static @Nullable Boolean compare(PublicKey certified, PrivateKey key) {
        if (key instanceof RSAKey secret && certified instanceof RSAKey open) {
            return secret.getModulus().equals(open.getModulus());
        }
        if (!key.getAlgorithm().equals("EC")) {
            return null;
        }
        try {
            PrivateKeyInfo encoded = PrivateKeyInfo.getInstance(key.getEncoded());
            @Nullable ASN1BitString own =
                    ECPrivateKey.getInstance(encoded.parsePrivateKey()).getPublicKey();
            return (own == null || own.getBytes()[0] != UNCOMPRESSED)
                    ? null
                    : SubjectPublicKeyInfo.getInstance(certified.getEncoded())
                            .getPublicKeyData()
                            .equals(own);
        } catch (IOException notDecodable) {
            return null;
        }
    }

    private static boolean verifiesSignature(PublicKey certified, PrivateKey key, String otherwise)
            throws UnusablePemException {
        try {
            String algorithm =
                    key.getAlgorithm().equals("EC") ? "SHA256withECDSA" : key.getAlgorithm();
            Signature signing = Signature.getInstance(algorithm);
            signing.initSign(key);
            signing.update(SAMPLE);
            byte[] signed = signing.sign();
            Signature verifying = Signature.getInstance(algorithm);
            verifying.initVerify(certified);
            verifying.update(SAMPLE);
            return verifying.verify(signed);
        } catch (GeneralSecurityException mismatch) {
            throw new UnusablePemException(otherwise, mismatch);
        }
    }
}
