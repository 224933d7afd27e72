package io.leme.common.jwt;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PublicKey;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPublicKeySpec;
import java.security.spec.KeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Public keys as JSON Web Keys (RFC 7517), by which tokens of the gateway and of OpenID issuers
/// are verified.
public final class JsonWebKeys {
    private static final Base64.Encoder ENCODER = Base64.getUrlEncoder().withoutPadding();

    /// The names of curves in the JDK.
    private static final Map<String, String> CURVES =
            Map.of("P-256", "secp256r1", "P-384", "secp384r1", "P-521", "secp521r1");

    private JsonWebKeys() {}

    /// The id that tokens name: the hash of the key's encoding, as in kube-apiserver.
    public static String id(PublicKey key) {
        try {
            return ENCODER.encodeToString(
                    MessageDigest.getInstance("SHA-256").digest(key.getEncoded()));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /// The key set of all keys.
    public static ObjectNode set(List<PublicKey> keys) {
        ObjectNode set = JsonNodeFactory.instance.objectNode();
        var all = set.putArray("keys");
        keys.stream().distinct().forEach(key -> all.add(key(key)));
        return set;
    }

    private static ObjectNode key(PublicKey key) {
        SigningAlgorithm algorithm = SigningAlgorithm.of(key);
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.put("use", "sig").put("kty", key instanceof RSAPublicKey ? "RSA" : "EC");
        json.put("kid", id(key));
        switch (key) {
            case RSAPublicKey rsa ->
                    json.put("alg", algorithm.name())
                            .put("n", encoded(rsa.getModulus(), 0))
                            .put("e", encoded(rsa.getPublicExponent(), 0));
            case ECPublicKey curve -> {
                int bits = curve.getParams().getCurve().getField().getFieldSize();
                int bytes = (bits + Byte.SIZE - 1) / Byte.SIZE;
                json.put("crv", "P-" + bits)
                        .put("alg", algorithm.name())
                        .put("x", encoded(curve.getW().getAffineX(), bytes))
                        .put("y", encoded(curve.getW().getAffineY(), bytes));
            }
            default -> throw new IllegalArgumentException("a key of an unknown kind");
        }
        return json;
    }

    /// Reads a key; empty if it is not for signatures, or of another kind.
    ///
    /// @throws GeneralSecurityException if its values make no key
    public static Optional<PublicKey> read(JsonNode json) throws GeneralSecurityException {
        if (!json.path("use").asText("sig").equals("sig")) {
            return Optional.empty();
        }
        String curve = CURVES.get(json.path("crv").asText(""));
        KeySpec numbers;
        if (json.path("kty").asText("").equals("RSA")) {
            numbers = new RSAPublicKeySpec(number(json, "n"), number(json, "e"));
        } else if (json.path("kty").asText("").equals("EC") && curve != null) {
            AlgorithmParameters parameters = AlgorithmParameters.getInstance("EC");
            parameters.init(new ECGenParameterSpec(curve));
            numbers =
                    new ECPublicKeySpec(
                            new ECPoint(number(json, "x"), number(json, "y")),
                            parameters.getParameterSpec(ECParameterSpec.class));
        } else {
            return Optional.empty();
        }
        return Optional.of(
                KeyFactory.getInstance(json.path("kty").asText()).generatePublic(numbers));
    }

    private static BigInteger number(JsonNode json, String field) {
        return new BigInteger(1, Base64.getUrlDecoder().decode(json.path(field).asText("")));
    }

    /// @param length in bytes; 0 for as many as the number needs
    private static String encoded(BigInteger number, int length) {
        int needed = (number.bitLength() + Byte.SIZE - 1) / Byte.SIZE;
        byte[] signed = number.toByteArray();
        byte[] bytes = new byte[Math.max(length, needed)];
        System.arraycopy(signed, signed.length - needed, bytes, bytes.length - needed, needed);
        return ENCODER.encodeToString(bytes);
    }
}
