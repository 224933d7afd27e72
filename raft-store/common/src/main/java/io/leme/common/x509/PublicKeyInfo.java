package io.leme.common.x509;

import io.leme.common.x509.der.Der;
import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateParsingException;
import java.security.spec.ECFieldFp;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.EllipticCurve;
import java.util.Arrays;
import java.util.Map;

/// The public key of a certificate or a signing request. Two keys are equal if their bytes are.
public final class PublicKeyInfo {
    private static final String RSA = "1.2.840.113549.1.1.1";
    private static final String ELLIPTIC_CURVE = "1.2.840.10045.2.1";
    private static final String ED25519 = "1.3.101.112";
    private static final String P224 = "1.3.132.0.33";

    /// The curves, with the bytes of a coordinate.
    private static final Map<String, Integer> CURVES =
            Map.of(P224, 28, "1.2.840.10045.3.1.7", 32, "1.3.132.0.34", 48, "1.3.132.0.35", 66);

    private static final int NULL = 0x05;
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
        return switch (algorithm.nextIdentifier()) {
            case RSA -> new PublicKeyInfo(encoded, Kind.RSA, modulusBits(algorithm, key));
            case ELLIPTIC_CURVE -> new PublicKeyInfo(encoded, curve(algorithm, key), 0);
            case ED25519 -> {
                require(!algorithm.hasNext() && key.length == ED25519_BYTES, "invalid Ed25519 key");
                yield new PublicKeyInfo(encoded, Kind.ED25519, 0);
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
        require(parameters.optional(NULL).isPresent(), "RSA key missing NULL parameters");
        Der numbers = Der.of(key).next(Der.SEQUENCE);
        BigInteger modulus = numbers.next(Der.INTEGER).integer();
        BigInteger exponent = numbers.next(Der.INTEGER).integer();
        require(modulus.signum() > 0, "RSA modulus is not a positive number");
        require(
                exponent.signum() > 0 && exponent.bitLength() < Integer.SIZE,
                "invalid RSA public exponent");
        return modulus.bitLength();
    }

    private static Kind curve(Der parameters, byte[] point) throws CertificateParsingException {
        String curve = parameters.nextIdentifier();
        int bytes = CURVES.getOrDefault(curve, 0);
        require(bytes > 0, "unsupported elliptic curve");
        require(point.length == 1 + 2 * bytes && point[0] == UNCOMPRESSED, "invalid ECDSA key");
        var x = new BigInteger(1, point, 1, bytes);
        var y = new BigInteger(1, point, 1 + bytes, bytes);
        require(isOn(curveNamed(curve), x, y), "ECDSA key is not a point on its curve");
        return curve.equals(P224) ? Kind.ECDSA_P224 : Kind.ECDSA;
    }

    private static EllipticCurve curveNamed(String identifier) throws CertificateParsingException {
        try {
            AlgorithmParameters parameters = AlgorithmParameters.getInstance("EC");
            parameters.init(new ECGenParameterSpec(identifier));
            return parameters.getParameterSpec(ECParameterSpec.class).getCurve();
        } catch (GeneralSecurityException unknown) {
            throw new CertificateParsingException("x509: unsupported elliptic curve", unknown);
        }
    }

    private static boolean isOn(EllipticCurve curve, BigInteger x, BigInteger y) {
        BigInteger prime = ((ECFieldFp) curve.getField()).getP();
        BigInteger right = x.pow(3).add(curve.getA().multiply(x)).add(curve.getB());
        return x.max(y).compareTo(prime) < 0 && y.pow(2).subtract(right).mod(prime).signum() == 0;
    }

    private static void require(boolean valid, String problem) throws CertificateParsingException {
        if (!valid) {
            throw new CertificateParsingException("x509: " + problem);
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PublicKeyInfo key && Arrays.equals(encoded, key.encoded);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(encoded);
    }
}
