package io.leme.common.jwt;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.JWSVerifier;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.MACVerifier;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.crypto.opts.AllowWeakRSAKey;
import com.nimbusds.jose.util.Base64URL;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.ECKey;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAKey;
import java.security.interfaces.RSAPrivateKey;
import java.security.interfaces.RSAPublicKey;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;

/// The algorithms of signed tokens (RFC 7518, RFC 8037), computed by Nimbus JOSE+JWT.
public enum SigningAlgorithm {
    RS256,
    RS384,
    RS512,
    ES256,
    ES384,
    ES512,
    PS256,
    PS384,
    PS512,
    EDDSA,
    HS256,
    HS384,
    HS512;

    /// The values of the header `alg` that Kubernetes accepts.
    public static final List<String> RSA_AND_ECDSA =
            Stream.of(RS256, RS384, RS512, ES256, ES384, ES512, PS256, PS384, PS512)
                    .map(SigningAlgorithm::label)
                    .toList();

    /// The block size of SHA-256; that of the other hashes is larger.
    private static final int HMAC_BLOCK_BYTES = 64;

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
        return find(key).equals(Optional.of(isRsa() ? RS256 : this));
    }

    /// Whether the same secret signs and verifies.
    public boolean isSymmetric() {
        return name().startsWith("HS");
    }

    /// The key of a symmetric algorithm.
    public Key secret(byte[] bytes) {
        return new SecretKeySpec(bytes, "HmacSHA" + name().substring(2));
    }

    /// @param key a private key, or the secret of a symmetric algorithm
    public byte[] sign(Key key, byte[] content) throws GeneralSecurityException {
        if (needsJdk(key)) {
            Signature signature = jdkSignature();
            signature.initSign((PrivateKey) key);
            signature.update(content);
            return signature.sign();
        }
        try {
            JWSSigner signer =
                    switch (key) {
                        case SecretKey secret -> new MACSigner(padded(secret));
                        case ECPrivateKey ec -> new ECDSASigner(ec);
                        // etcd and Kubernetes accept keys of fewer than 2048 bits.
                        case RSAPrivateKey rsa ->
                                new RSASSASigner(rsa, Set.of(AllowWeakRSAKey.getInstance()));
                        default -> throw new InvalidKeyException("wrong key type for " + label());
                    };
            return signer.sign(new JWSHeader(JWSAlgorithm.parse(name())), content).decode();
        } catch (JOSEException e) {
            throw new InvalidKeyException(e.getMessage(), e);
        }
    }

    /// @param key a public key, or the secret of a symmetric algorithm
    /// @throws GeneralSecurityException if the key or the signature is of another kind or size
    public boolean verifies(Key key, byte[] content, byte[] signed)
            throws GeneralSecurityException {
        if (needsJdk(key) && key instanceof PublicKey open) {
            Signature signature = jdkSignature();
            signature.initVerify(open);
            signature.update(content);
            return signature.verify(signed);
        }
        try {
            JWSVerifier verifier =
                    switch (key) {
                        case SecretKey secret -> new MACVerifier(padded(secret));
                        case ECPublicKey ec -> new ECDSAVerifier(ec);
                        case RSAPublicKey rsa -> new RSASSAVerifier(rsa);
                        default -> throw new InvalidKeyException("wrong key type for " + label());
                    };
            var header = new JWSHeader(JWSAlgorithm.parse(name()));
            return verifier.verify(header, content, decoded(signed));
        } catch (JOSEException e) {
            throw new InvalidKeyException(e.getMessage(), e);
        }
    }

    /// Nimbus refuses short secrets, which etcd and kubeadm use. HMAC pads a secret with zeros to
    /// its block size (RFC 2104), so this gives the same signatures.
    private static byte[] padded(SecretKey secret) {
        byte[] bytes = secret.getEncoded();
        return Arrays.copyOf(bytes, Math.max(bytes.length, HMAC_BLOCK_BYTES));
    }

    /// Bypasses the constant-time Base64 of Nimbus, which would add a quarter to the time of a
    /// verification. The store verifies a token for each request.
    private static Base64URL decoded(byte[] signature) {
        return new Base64URL(Base64.getUrlEncoder().withoutPadding().encodeToString(signature)) {
            @Override
            public byte[] decode() {
                return signature;
            }
        };
    }

    private boolean isRsa() {
        return name().startsWith("RS") || name().startsWith("PS");
    }

    /// Nimbus needs another library for Ed25519. It also refuses a key on the curve of another
    /// algorithm, with which a store may be configured.
    private boolean needsJdk(Key key) {
        return this == EDDSA || (name().startsWith("ES") && !fits(key));
    }

    private Signature jdkSignature() throws GeneralSecurityException {
        return Signature.getInstance(
                this == EDDSA ? "Ed25519" : "SHA" + name().substring(2) + "withECDSAinP1363Format");
    }
}
