package io.leme.common.x509;

import io.leme.common.x509.PublicKeyInfo.Kind;
import io.leme.common.x509.der.Der;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.Signature;
import java.security.cert.CertificateParsingException;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The signature algorithms that Go knows. The JDK knows more, and finds these by identifier.
enum SignatureAlgorithm {
    MD5_RSA(Kind.RSA, "MD5", "1.2.840.113549.1.1.4"),
    SHA1_RSA(Kind.RSA, "SHA-1", "1.2.840.113549.1.1.5"),
    SHA1_RSA_OIW(Kind.RSA, "SHA-1", "1.3.14.3.2.29"),
    SHA256_RSA(Kind.RSA, "SHA-256", "1.2.840.113549.1.1.11"),
    SHA384_RSA(Kind.RSA, "SHA-384", "1.2.840.113549.1.1.12"),
    SHA512_RSA(Kind.RSA, "SHA-512", "1.2.840.113549.1.1.13"),
    SHA256_PSS(Kind.RSA, "SHA-256", SignatureAlgorithm.PSS),
    SHA384_PSS(Kind.RSA, "SHA-384", SignatureAlgorithm.PSS),
    SHA512_PSS(Kind.RSA, "SHA-512", SignatureAlgorithm.PSS),
    ECDSA_SHA1(Kind.ECDSA, "SHA-1", "1.2.840.10045.4.1"),
    ECDSA_SHA256(Kind.ECDSA, "SHA-256", "1.2.840.10045.4.3.2"),
    ECDSA_SHA384(Kind.ECDSA, "SHA-384", "1.2.840.10045.4.3.3"),
    ECDSA_SHA512(Kind.ECDSA, "SHA-512", "1.2.840.10045.4.3.4"),
    ED25519(Kind.ED25519, "SHA-512", "1.3.101.112");

    private static final String PSS = "1.2.840.113549.1.1.10";
    private static final String MGF1 = "1.2.840.113549.1.1.8";
    private static final Map<String, SignatureAlgorithm> PSS_BY_DIGEST =
            Map.of(
                    "2.16.840.1.101.3.4.2.1", SHA256_PSS,
                    "2.16.840.1.101.3.4.2.2", SHA384_PSS,
                    "2.16.840.1.101.3.4.2.3", SHA512_PSS);

    final Kind key;
    final String digest;
    private final String identifier;

    SignatureAlgorithm(Kind key, String digest, String identifier) {
        this.key = key;
        this.digest = digest;
        this.identifier = identifier;
    }

    /// Returns nothing for an unknown algorithm.
    static Optional<SignatureAlgorithm> parse(Der algorithm) throws CertificateParsingException {
        String type = algorithm.nextIdentifier();
        Der parameters = algorithm.nextParameters();
        return type.equals(PSS)
                ? pss(parameters)
                : Stream.of(values())
                        .filter(each -> each.identifier.equals(type))
                        .filter(each -> each != ED25519 || !parameters.hasNext())
                        .findFirst();
    }

    /// Go takes PSS only with one digest for message and mask, and with a salt of its length.
    private static Optional<SignatureAlgorithm> pss(Der parameters) {
        try {
            Der fields = parameters.next(Der.SEQUENCE);
            String digest = digestIn(fields.next(Der.CONSTRUCTED_0));
            Der mask = fields.next(Der.CONSTRUCTED_0 + 1).next(Der.SEQUENCE);
            long salt = fields.next(Der.CONSTRUCTED_0 + 2).next(Der.INTEGER).int64();
            Optional<Der> trailer = fields.optional(Der.CONSTRUCTED_0 + 3);
            boolean usual =
                    mask.nextIdentifier().equals(MGF1)
                            && digestIn(mask).equals(digest)
                            && salt == MessageDigest.getInstance(digest).getDigestLength()
                            && (trailer.isEmpty() || trailer.get().next(Der.INTEGER).int64() == 1);
            return Optional.ofNullable(PSS_BY_DIGEST.get(digest)).filter(_ -> usual);
        } catch (GeneralSecurityException otherParameters) {
            return Optional.empty();
        }
    }

    private static String digestIn(Der field) throws CertificateParsingException {
        Der algorithm = field.next(Der.SEQUENCE);
        String type = algorithm.nextIdentifier();
        Der.require(!algorithm.hasNext() || algorithm.nextIsNull(), "x509: digest with parameters");
        return type;
    }

    boolean isPss() {
        return identifier.equals(PSS);
    }

    Signature verifier() throws GeneralSecurityException {
        Signature verifier = Signature.getInstance(identifier);
        if (isPss()) {
            int salt = MessageDigest.getInstance(digest).getDigestLength();
            verifier.setParameter(
                    new PSSParameterSpec(digest, "MGF1", new MGF1ParameterSpec(digest), salt, 1));
        }
        return verifier;
    }
}
