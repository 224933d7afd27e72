package io.leme.common.jwt;

import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.ECKey;
import java.security.interfaces.RSAKey;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;

/// The algorithms of signed tokens (RFC 7518, RFC 8037).
public enum SigningAlgorithm {
    RS256(Family.RSA, "SHA256withRSA"),
    RS384(Family.RSA, "SHA384withRSA"),
    RS512(Family.RSA, "SHA512withRSA"),
    ES256(Family.ECDSA, "SHA256withECDSAinP1363Format"),
    ES384(Family.ECDSA, "SHA384withECDSAinP1363Format"),
    ES512(Family.ECDSA, "SHA512withECDSAinP1363Format"),
    PS256(Family.RSA_PSS, "SHA-256"),
    PS384(Family.RSA_PSS, "SHA-384"),
    PS512(Family.RSA_PSS, "SHA-512"),
    EDDSA(Family.EDDSA, "Ed25519"),
    HS256(Family.HMAC, "HmacSHA256"),
    HS384(Family.HMAC, "HmacSHA384"),
    HS512(Family.HMAC, "HmacSHA512");

    /// The values of the header `alg` that Kubernetes accepts.
    public static final List<String> RSA_AND_ECDSA =
            Stream.of(RS256, RS384, RS512, ES256, ES384, ES512, PS256, PS384, PS512)
                    .map(SigningAlgorithm::label)
                    .toList();

    private enum Family {
        RSA,
        RSA_PSS,
        ECDSA,
        EDDSA,
        HMAC
    }

    private final Family family;
    private final String nameInJdk;

    /// @param nameInJdk of the algorithm; for PSS, of its hash
    SigningAlgorithm(Family family, String nameInJdk) {
        this.family = family;
        this.nameInJdk = nameInJdk;
    }

    /// The name in the header of a token.
    public String label() {
        return this == EDDSA ? "EdDSA" : name();
    }

    public static Optional<SigningAlgorithm> named(String label) {
        return Stream.of(values()).filter(each -> each.label().equals(label)).findAny();
    }

    /// The usual algorithm of an RSA key, or the only one of a curve of NIST; else empty.
    public static Optional<SigningAlgorithm> find(Key key) {
        if (key instanceof RSAKey) {
            return Optional.of(RS256);
        }
        int bits = key instanceof ECKey curve ? curve.getParams().getOrder().bitLength() : 0;
        return switch (bits) {
            case 256 -> Optional.of(ES256);
            case 384 -> Optional.of(ES384);
            case 521 -> Optional.of(ES512);
            default -> Optional.empty();
        };
    }

    /// Like [#find], for a key that is known to have one.
    public static SigningAlgorithm of(Key key) {
        return find(key).orElseThrow();
    }

    /// Whether this is an algorithm of RSA or ECDSA, and the key is of its kind and on its curve.
    public boolean fits(Key key) {
        boolean isRsa = family == Family.RSA || family == Family.RSA_PSS;
        return find(key).equals(Optional.of(isRsa ? RS256 : this));
    }

    /// Whether the same secret signs and verifies.
    public boolean isSymmetric() {
        return family == Family.HMAC;
    }

    /// The key of a symmetric algorithm.
    public Key secret(byte[] bytes) {
        return new SecretKeySpec(bytes, nameInJdk);
    }

    /// @param key a private key, or the secret of a symmetric algorithm
    public byte[] sign(Key key, byte[] content) throws GeneralSecurityException {
        if (isSymmetric()) {
            Mac mac = Mac.getInstance(nameInJdk);
            mac.init(key);
            return mac.doFinal(content);
        }
        Signature signature = signature();
        signature.initSign((PrivateKey) key);
        signature.update(content);
        return signature.sign();
    }

    /// @param key a public key, or the secret of a symmetric algorithm
    /// @throws GeneralSecurityException if the key or the signature is of another kind or size
    public boolean verifies(Key key, byte[] content, byte[] signed)
            throws GeneralSecurityException {
        if (isSymmetric() != (key instanceof SecretKey)) {
            throw new InvalidKeyException("the key is not one of " + label());
        }
        if (isSymmetric()) {
            return MessageDigest.isEqual(sign(key, content), signed);
        }
        Signature signature = signature();
        signature.initVerify((PublicKey) key);
        signature.update(content);
        return signature.verify(signed);
    }

    /// Returns an uninitialized [Signature]; not for HMAC. The salt of PSS is as long as the hash.
    public Signature signature() throws GeneralSecurityException {
        if (family != Family.RSA_PSS) {
            return Signature.getInstance(nameInJdk);
        }
        int saltBytes = MessageDigest.getInstance(nameInJdk).getDigestLength();
        Signature signature = Signature.getInstance("RSASSA-PSS");
        signature.setParameter(
                new PSSParameterSpec(
                        nameInJdk,
                        "MGF1",
                        new MGF1ParameterSpec(nameInJdk),
                        saltBytes,
                        PSSParameterSpec.TRAILER_FIELD_BC));
        return signature;
    }
}
