package io.leme.common.x509;

import io.leme.common.x509.PublicKeyInfo.Kind;
import io.leme.common.x509.SignatureAlgorithm.Digest;
import io.leme.common.x509.SignatureAlgorithm.Scheme;
import io.leme.common.x509.der.Der;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Optional;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.util.PublicKeyFactory;

/// A certificate or a signing request as its content and the signature of that.
public final class SignedContent {
    private static final String UNSUPPORTED =
            "x509: cannot verify signature: algorithm unimplemented";
    private static final int MIN_RSA_BITS = 1024;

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
        check(key, Digest.SHA1);
    }

    void checkAsCertificate(PublicKeyInfo issuer) throws CertificateException {
        check(issuer, Digest.SHA256);
    }

    private void check(PublicKeyInfo key, Digest weakest) throws CertificateException {
        SignatureAlgorithm used =
                algorithm.orElseThrow(() -> new CertificateException(UNSUPPORTED));
        if (used.digest().compareTo(weakest) < 0) {
            throw new CertificateException(
                    "x509: cannot verify signature: insecure algorithm " + used);
        }
        if (!fits(used.scheme(), key.kind())) {
            throw new CertificateException(UNSUPPORTED);
        }
        if (key.kind() == Kind.RSA && key.rsaBits() < MIN_RSA_BITS) {
            throw new CertificateException(
                    "crypto/rsa: " + key.rsaBits() + "-bit keys are insecure");
        }
        if (!verifies(used, key)) {
            throw new CertificateException(
                    switch (used.scheme()) {
                        case RSA, RSA_PSS -> "crypto/rsa: verification error";
                        case ECDSA -> "x509: ECDSA verification failure";
                        case ED25519 -> "x509: Ed25519 verification failure";
                    });
        }
    }

    private static boolean fits(Scheme scheme, Kind key) {
        return switch (scheme) {
            case RSA, RSA_PSS -> key == Kind.RSA;
            case ECDSA -> key == Kind.ECDSA || key == Kind.ECDSA_P224;
            case ED25519 -> key == Kind.ED25519;
        };
    }

    private boolean verifies(SignatureAlgorithm used, PublicKeyInfo key) {
        try {
            if (key.kind() == Kind.ECDSA_P224) {
                return verifiesOnP224(used.digest(), key);
            }
            Signature verifier = verifier(used);
            verifier.initVerify(
                    KeyFactory.getInstance(key.kind() == Kind.ECDSA ? "EC" : key.kind().name())
                            .generatePublic(new X509EncodedKeySpec(key.encoded())));
            verifier.update(content);
            return verifier.verify(signature);
        } catch (GeneralSecurityException | IOException | IllegalArgumentException malformed) {
            return false;
        }
    }

    private static Signature verifier(SignatureAlgorithm used) throws GeneralSecurityException {
        Digest digest = used.digest();
        return switch (used.scheme()) {
            case RSA, ECDSA -> Signature.getInstance(digest + "with" + used.scheme());
            case ED25519 -> Signature.getInstance("Ed25519");
            case RSA_PSS -> {
                Signature verifier = Signature.getInstance("RSASSA-PSS");
                var mask = new MGF1ParameterSpec(digest.javaName);
                verifier.setParameter(
                        new PSSParameterSpec(digest.javaName, "MGF1", mask, digest.bytes, 1));
                yield verifier;
            }
        };
    }

    private boolean verifiesOnP224(Digest digest, PublicKeyInfo key)
            throws GeneralSecurityException, IOException {
        Der numbers = Der.of(signature).last(Der.SEQUENCE);
        var verifier = new ECDSASigner();
        verifier.init(false, PublicKeyFactory.createKey(key.encoded()));
        return verifier.verifySignature(
                MessageDigest.getInstance(digest.javaName).digest(content),
                numbers.next(Der.INTEGER).integer(),
                numbers.last(Der.INTEGER).integer());
    }
}
