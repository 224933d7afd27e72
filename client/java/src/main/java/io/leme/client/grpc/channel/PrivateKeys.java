package io.leme.client.grpc.channel;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.RSAPrivateCrtKeySpec;
import java.util.ArrayList;
import java.util.List;

/// Decodes private keys in the formats PKCS #8, PKCS #1 (RFC 8017) and SEC 1 (RFC 5915). The JDK
/// reads only the first, and a library for the others would be larger than the client.
final class PrivateKeys {
    private static final int INTEGER = 0x02;
    private static final int OCTET_STRING = 0x04;
    private static final int CURVE = 0xA0;
    private static final int RSA_FIELDS = 9;

    private PrivateKeys() {}

    /// A value in DER.
    @SuppressWarnings("ArrayRecordComponent")
    private record Field(int tag, byte[] content) {

        BigInteger number() {
            return new BigInteger(1, content);
        }
    }

    /// As in Go, the content tells the format, and not the label of its block.
    static PrivateKey decode(byte[] der) throws GeneralSecurityException {
        List<Field> whole = fields(der);
        List<Field> key = whole.size() == 1 ? fields(whole.get(0).content) : List.of();
        if (key.size() < 3) {
            throw new InvalidKeySpecException("it is not PKCS #8, PKCS #1 or SEC 1");
        }
        if (key.get(1).tag == INTEGER && key.size() == RSA_FIELDS) {
            return pkcs1(key.stream().map(Field::number).toList());
        }
        if (key.get(1).tag == OCTET_STRING && key.get(2).tag == CURVE) {
            return sec1(key.get(1).number(), key.get(2).content);
        }
        return pkcs8(der);
    }

    private static PrivateKey pkcs1(List<BigInteger> n) throws GeneralSecurityException {
        return KeyFactory.getInstance("RSA")
                .generatePrivate(
                        new RSAPrivateCrtKeySpec(
                                n.get(1), n.get(2), n.get(3), n.get(4), n.get(5), n.get(6),
                                n.get(7), n.get(8)));
    }

    private static PrivateKey sec1(BigInteger secret, byte[] curve)
            throws GeneralSecurityException {
        AlgorithmParameters parameters = AlgorithmParameters.getInstance("EC");
        try {
            parameters.init(curve);
        } catch (IOException unknown) {
            throw new InvalidKeySpecException("its curve is unknown", unknown);
        }
        ECParameterSpec named = parameters.getParameterSpec(ECParameterSpec.class);
        return KeyFactory.getInstance("EC").generatePrivate(new ECPrivateKeySpec(secret, named));
    }

    private static PrivateKey pkcs8(byte[] der) throws GeneralSecurityException {
        InvalidKeySpecException unknown =
                new InvalidKeySpecException("it is not RSA, ECDSA or Ed25519");
        for (String algorithm : List.of("RSA", "EC", "EdDSA")) {
            try {
                return KeyFactory.getInstance(algorithm)
                        .generatePrivate(new PKCS8EncodedKeySpec(der));
            } catch (InvalidKeySpecException otherAlgorithm) {
                unknown.addSuppressed(otherAlgorithm);
            }
        }
        throw unknown;
    }

    /// The values that follow each other in `der`.
    private static List<Field> fields(byte[] der) throws InvalidKeySpecException {
        ByteBuffer input = ByteBuffer.wrap(der);
        List<Field> fields = new ArrayList<>();
        try {
            while (input.hasRemaining()) {
                int tag = Byte.toUnsignedInt(input.get());
                byte[] content = new byte[length(input)];
                input.get(content);
                fields.add(new Field(tag, content));
            }
        } catch (BufferUnderflowException cut) {
            throw new InvalidKeySpecException("it is incomplete", cut);
        }
        return fields;
    }

    /// No key has a value of more than 65,535 bytes.
    private static int length(ByteBuffer input) throws InvalidKeySpecException {
        int first = Byte.toUnsignedInt(input.get());
        return switch (first) {
            case 0x81 -> Byte.toUnsignedInt(input.get());
            case 0x82 -> Short.toUnsignedInt(input.getShort());
            default -> {
                if (first >= 0x80) {
                    throw new InvalidKeySpecException("it is not DER");
                }
                yield first;
            }
        };
    }
}
