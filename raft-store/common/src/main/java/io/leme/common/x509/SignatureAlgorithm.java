package io.leme.common.x509;

import io.leme.common.x509.der.Der;
import java.math.BigInteger;
import java.security.cert.CertificateParsingException;
import java.util.Map;
import java.util.Optional;

/// A signature algorithm that Go knows.
record SignatureAlgorithm(Scheme scheme, Digest digest) {
    private static final String PSS = "1.2.840.113549.1.1.10";
    private static final String MGF1 = "1.2.840.113549.1.1.8";
    private static final String ED25519 = "1.3.101.112";

    private static final Map<String, Digest> RSA =
            Map.of(
                    "1.2.840.113549.1.1.4", Digest.MD5,
                    "1.2.840.113549.1.1.5", Digest.SHA1,
                    "1.3.14.3.2.29", Digest.SHA1,
                    "1.2.840.113549.1.1.11", Digest.SHA256,
                    "1.2.840.113549.1.1.12", Digest.SHA384,
                    "1.2.840.113549.1.1.13", Digest.SHA512);
    private static final Map<String, Digest> ECDSA =
            Map.of(
                    "1.2.840.10045.4.1", Digest.SHA1,
                    "1.2.840.10045.4.3.2", Digest.SHA256,
                    "1.2.840.10045.4.3.3", Digest.SHA384,
                    "1.2.840.10045.4.3.4", Digest.SHA512);
    private static final Map<String, Digest> PSS_DIGESTS =
            Map.of(
                    "2.16.840.1.101.3.4.2.1", Digest.SHA256,
                    "2.16.840.1.101.3.4.2.2", Digest.SHA384,
                    "2.16.840.1.101.3.4.2.3", Digest.SHA512);

    enum Scheme {
        RSA,
        RSA_PSS,
        ECDSA,
        ED25519
    }

    enum Digest {
        MD5("MD5", 16),
        SHA1("SHA-1", 20),
        SHA256("SHA-256", 32),
        SHA384("SHA-384", 48),
        SHA512("SHA-512", 64);

        final String javaName;
        final int bytes;

        Digest(String javaName, int bytes) {
            this.javaName = javaName;
            this.bytes = bytes;
        }
    }

    /// Empty for an unknown algorithm.
    static Optional<SignatureAlgorithm> parse(Der identifier) throws CertificateParsingException {
        String type = identifier.nextIdentifier();
        if (type.equals(PSS)) {
            return pssDigest(identifier).map(each -> new SignatureAlgorithm(Scheme.RSA_PSS, each));
        }
        if (type.equals(ED25519) && !identifier.hasNext()) {
            return Optional.of(new SignatureAlgorithm(Scheme.ED25519, Digest.SHA512));
        }
        return Optional.ofNullable(RSA.get(type))
                .map(each -> new SignatureAlgorithm(Scheme.RSA, each))
                .or(() ->
                        Optional.ofNullable(ECDSA.get(type))
                                .map(each -> new SignatureAlgorithm(Scheme.ECDSA, each)));
    }

    /// Go takes PSS only with one digest for message and mask, and with a salt of its length.
    private static Optional<Digest> pssDigest(Der identifier) {
        try {
            Der parameters = identifier.next(Der.SEQUENCE);
            String digest = parameters.next(Der.CONSTRUCTED_0).next(Der.SEQUENCE).nextIdentifier();
            Der mask = parameters.next(Der.CONSTRUCTED_0 + 1).next(Der.SEQUENCE);
            BigInteger salt = parameters.next(Der.CONSTRUCTED_0 + 2).next(Der.INTEGER).integer();
            boolean usual =
                    mask.nextIdentifier().equals(MGF1)
                            && mask.next(Der.SEQUENCE).nextIdentifier().equals(digest)
                            && hasUsualTrailer(parameters);
            return Optional.ofNullable(PSS_DIGESTS.get(digest))
                    .filter(each -> usual && salt.equals(BigInteger.valueOf(each.bytes)));
        } catch (CertificateParsingException otherParameters) {
            return Optional.empty();
        }
    }

    private static boolean hasUsualTrailer(Der parameters) throws CertificateParsingException {
        Optional<Der> trailer = parameters.optional(Der.CONSTRUCTED_0 + 3);
        return trailer.isEmpty()
                || trailer.get().next(Der.INTEGER).integer().equals(BigInteger.ONE);
    }

    /// The name in Go.
    @Override
    public String toString() {
        return scheme == Scheme.ECDSA ? "ECDSA-" + digest : digest + "-" + scheme;
    }
}
