package io.leme.gateway.authn;

import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.ECKey;
import java.security.interfaces.RSAKey;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;

/// The algorithms of signed tokens (RFC 7518). The gateway signs with one for each kind of key, as
/// Kubernetes does; other issuers use the rest too.
public enum SigningAlgorithm {
    ES256("SHA256withECDSAinP1363Format", 0),
    ES384("SHA384withECDSAinP1363Format", 0),
    ES512("SHA512withECDSAinP1363Format", 0),
    RS256("SHA256withRSA", 0),
    RS384("SHA384withRSA", 0),
    RS512("SHA512withRSA", 0),
    PS256("RSASSA-PSS", 256),
    PS384("RSASSA-PSS", 384),
    PS512("RSASSA-PSS", 512);

    private final String nameInJdk;
    private final int saltBits;

    /// @param saltBits of a probabilistic signature, which are as many as those of its hash; else 0
    SigningAlgorithm(String nameInJdk, int saltBits) {
        this.nameInJdk = nameInJdk;
        this.saltBits = saltBits;
    }

    /// The algorithm with which the gateway signs by this key.
    ///
    /// @throws IllegalArgumentException for keys that Kubernetes doesn't use for tokens
    static SigningAlgorithm of(Key key) {
        if (key instanceof RSAKey) {
            return RS256;
        }
        int bits = key instanceof ECKey curve ? curve.getParams().getOrder().bitLength() : 0;
        return switch (bits) {
            case 256 -> ES256;
            case 384 -> ES384;
            case 521 -> ES512;
            default ->
                    throw new IllegalArgumentException(
                            "tokens need an RSA key, or one on the curve P-256, P-384 or P-521");
        };
    }

    /// Whether signatures of this algorithm can be made by the key.
    public boolean fits(Key key) {
        SigningAlgorithm own = of(key);
        return own == this || (own == RS256 && !nameInJdk.contains("ECDSA"));
    }

    /// A signature that is neither initialized for signing nor for verifying.
    public Signature signature() throws GeneralSecurityException {
        Signature signature = Signature.getInstance(nameInJdk);
        if (saltBits > 0) {
            String hash = "SHA-" + saltBits;
            signature.setParameter(
                    new PSSParameterSpec(
                            hash,
                            "MGF1",
                            new MGF1ParameterSpec(hash),
                            saltBits / Byte.SIZE,
                            PSSParameterSpec.TRAILER_FIELD_BC));
        }
        return signature;
    }

    /// Whether `signed` is the signature of `text` by the owner of the key.
    public boolean verify(PublicKey key, byte[] text, byte[] signed)
            throws GeneralSecurityException {
        Signature signature = signature();
        signature.initVerify(key);
        signature.update(text);
        return signature.verify(signed);
    }
}
