package io.leme.common.x509;

import static io.leme.common.x509.der.Der.require;

import io.leme.common.x509.der.Der;
import java.math.BigInteger;
import java.security.cert.CertificateParsingException;
import java.util.List;
import java.util.Set;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.crypto.ec.CustomNamedCurves;

/// The public key of a certificate or a signing request.
public final class PublicKeyInfo {
    private static final String RSA = "1.2.840.113549.1.1.1";
    private static final String DSA = "1.2.840.10040.4.1";
    private static final String ELLIPTIC_CURVE = "1.2.840.10045.2.1";
    private static final String ED25519 = "1.3.101.112";
    private static final String P224 = "1.3.132.0.33";

    private static final Set<String> CURVES =
            Set.of(P224, "1.2.840.10045.3.1.7", "1.3.132.0.34", "1.3.132.0.35");

    private static final int UNCOMPRESSED = 4;
    private static final int ED25519_BYTES = 32;

    private final byte[] encoded;
    private final Kind kind;
    private final int rsaBits;

    /// The algorithm of a key.
    public enum Kind {
        RSA,
        ECDSA,
        /// The JDK verifies no signatures on this curve.
        ECDSA_P224,
        ED25519,
        /// Verifies no signature.
        OTHER
    }

    private PublicKeyInfo(byte[] encoded, Kind kind, int rsaBits) {
        this.encoded = encoded;
        this.kind = kind;
        this.rsaBits = rsaBits;
    }

    public static PublicKeyInfo parse(Der info) throws CertificateParsingException {
        Der algorithm = info.next(Der.SEQUENCE);
        byte[] key = info.next(Der.BIT_STRING).wholeBytes();
        byte[] encoded = info.encoded();
        String type = algorithm.nextIdentifier();
        Der parameters = algorithm.nextParameters();
        return switch (type) {
            case RSA -> new PublicKeyInfo(encoded, Kind.RSA, modulusBits(parameters, key));
            case ELLIPTIC_CURVE -> new PublicKeyInfo(encoded, curve(parameters, key), 0);
            case ED25519 -> {
                require(
                        !parameters.hasNext() && key.length == ED25519_BYTES,
                        "x509: invalid Ed25519 key");
                yield new PublicKeyInfo(encoded, Kind.ED25519, 0);
            }
            case DSA -> {
                Der group = parameters.next(Der.SEQUENCE);
                for (Der numbers : List.of(Der.of(key), group, group, group)) {
                    require(
                            numbers.next(Der.INTEGER).integer().signum() > 0,
                            "x509: invalid DSA key");
                }
                yield new PublicKeyInfo(encoded, Kind.OTHER, 0);
            }
            default -> new PublicKeyInfo(encoded, Kind.OTHER, 0);
        };
    }

    /// As a SubjectPublicKeyInfo.
    public byte[] encoded() {
        return encoded.clone();
    }

    public Kind kind() {
        return kind;
    }

    /// 0 for other kinds of keys.
    public int rsaBits() {
        return rsaBits;
    }

    private static int modulusBits(Der parameters, byte[] key) throws CertificateParsingException {
        require(parameters.nextIsNull(), "x509: RSA key missing NULL parameters");
        Der numbers = Der.of(key).next(Der.SEQUENCE);
        BigInteger modulus = numbers.next(Der.INTEGER).integer();
        BigInteger exponent = numbers.next(Der.INTEGER).integer();
        require(modulus.signum() > 0, "x509: RSA modulus is not a positive number");
        require(
                exponent.signum() > 0 && exponent.bitLength() < Integer.SIZE,
                "x509: invalid RSA public exponent");
        return modulus.bitLength();
    }

    /// The JDK also takes a point that is not on its curve.
    private static Kind curve(Der parameters, byte[] point) throws CertificateParsingException {
        String curve = parameters.nextIdentifier();
        require(CURVES.contains(curve), "x509: unsupported elliptic curve");
        require(point.length > 0 && point[0] == UNCOMPRESSED, "x509: invalid ECDSA key");
        try {
            var named = CustomNamedCurves.getByOIDLazy(new ASN1ObjectIdentifier(curve));
            var _ = named.getCurve().decodePoint(point);
        } catch (IllegalArgumentException e) {
            throw new CertificateParsingException("x509: ECDSA key is not a point on its curve", e);
        }
        return curve.equals(P224) ? Kind.ECDSA_P224 : Kind.ECDSA;
    }
}
