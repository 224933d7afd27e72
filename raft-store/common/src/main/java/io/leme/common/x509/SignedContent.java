package io.leme.common.x509;

import io.leme.common.x509.PublicKeyInfo.Kind;
import io.leme.common.x509.der.Der;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.Optional;
import java.util.Set;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.util.PublicKeyFactory;

/// A certificate or a signing request as its content and the signature of that.
public final class SignedContent {
    private static final String UNSUPPORTED =
            "x509: cannot verify signature: algorithm unimplemented";
    private static final int MIN_RSA_BITS = 1024;
    private static final short ENCODED_NULL = 0x0500;

    private final byte[] content;
    private final byte[] identifier;
    private final Optional<SignatureAlgorithm> algorithm;
    private final byte[] signature;

    public SignedContent(byte[] der) throws CertificateParsingException {
        Der parts = Der.of(der).last(Der.SEQUENCE);
        this.content = parts.next(Der.SEQUENCE).encoded();
        Der used = parts.next(Der.SEQUENCE);
        this.identifier = used.encoded();
        this.algorithm = SignatureAlgorithm.parse(used);
        this.signature = parts.next(Der.BIT_STRING).wholeBytes();
    }

    /// The fields that are signed.
    public Der fields() throws CertificateParsingException {
        return Der.of(content).next();
    }

    byte[] algorithmIdentifier() {
        return identifier;
    }

    /// Allows SHA-1, because a collision gains nothing for a requester, who signs with its own key.
    public void checkAsRequest(PublicKeyInfo key) throws CertificateException {
        check(key, Set.of("MD5"));
    }

    void checkAsCertificate(PublicKeyInfo issuer) throws CertificateException {
        check(issuer, Set.of("MD5", "SHA-1"));
    }

    private void check(PublicKeyInfo key, Set<String> insecureDigests) throws CertificateException {
        SignatureAlgorithm used =
                algorithm.orElseThrow(() -> new CertificateException(UNSUPPORTED));
        if (insecureDigests.contains(used.digest)) {
            throw new CertificateException(
                    "x509: cannot verify signature: insecure algorithm "
                            + used.name().replace('_', '-'));
        }
        if (used.key != (key.kind() == Kind.ECDSA_P224 ? Kind.ECDSA : key.kind())) {
            throw new CertificateException(UNSUPPORTED);
        }
        if (key.kind() == Kind.RSA && key.rsaBits() < MIN_RSA_BITS) {
            throw new CertificateException(
                    "crypto/rsa: " + key.rsaBits() + "-bit keys are insecure");
        }
        if (!verifies(used, key)) {
            throw new CertificateException(
                    switch (used.key) {
                        case OTHER -> UNSUPPORTED;
                        case RSA -> "crypto/rsa: verification error";
                        case ECDSA, ECDSA_P224 -> "x509: ECDSA verification failure";
                        case ED25519 -> "x509: Ed25519 verification failure";
                    });
        }
    }

    private boolean verifies(SignatureAlgorithm used, PublicKeyInfo key) {
        try {
            if (key.kind() == Kind.ECDSA_P224) {
                return verifiesOnP224(used.digest, key);
            }
            Signature verifier = used.verifier();
            PublicKey signer =
                    KeyFactory.getInstance(key.kind() == Kind.ECDSA ? "EC" : key.kind().name())
                            .generatePublic(new X509EncodedKeySpec(key.encoded()));
            verifier.initVerify(signer);
            verifier.update(content);
            return verifier.verify(signature)
                    && (!(signer instanceof RSAPublicKey rsa) || isStrict(used, rsa));
        } catch (GeneralSecurityException | IOException | IllegalArgumentException malformed) {
            return false;
        }
    }

    /// Unlike Go, the JDK takes even numbers in a key, and a DigestInfo without its NULL
    /// parameters, which stand before the tag and the length of the digest.
    private boolean isStrict(SignatureAlgorithm used, RSAPublicKey key)
            throws GeneralSecurityException {
        var padded = new BigInteger(1, signature).modPow(key.getPublicExponent(), key.getModulus());
        int digestBits = Byte.SIZE * (2 + MessageDigest.getInstance(used.digest).getDigestLength());
        return key.getModulus().and(key.getPublicExponent()).testBit(0)
                && (used.isPss() || padded.shiftRight(digestBits).shortValue() == ENCODED_NULL);
    }

    private boolean verifiesOnP224(String digest, PublicKeyInfo key)
            throws GeneralSecurityException, IOException {
        Der numbers = Der.of(signature).last(Der.SEQUENCE);
        var verifier = new ECDSASigner();
        verifier.init(false, PublicKeyFactory.createKey(key.encoded()));
        return verifier.verifySignature(
                MessageDigest.getInstance(digest).digest(content),
                numbers.next(Der.INTEGER).integer(),
                numbers.last(Der.INTEGER).integer());
    }
}
