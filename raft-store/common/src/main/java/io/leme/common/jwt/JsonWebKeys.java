package io.leme.common.jwt;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.jwk.AsymmetricJWK;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.util.Base64URL;
import io.leme.common.digest.Digests;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.PublicKey;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Public keys as JSON Web Keys (RFC 7517), by which tokens of the gateway and of OpenID issuers
/// are verified.
public final class JsonWebKeys {
    private static final Base64.Encoder ENCODER = Base64.getUrlEncoder().withoutPadding();

    /// The fields of a published key, in the order of kube-apiserver.
    private static final List<String> FIELDS =
            List.of("use", "kty", "kid", "crv", "alg", "n", "e", "x", "y");

    private static final Set<String> CURVES = Set.of("P-256", "P-384", "P-521");

    private JsonWebKeys() {}

    /// The id that tokens name: the hash of the key's encoding, as in kube-apiserver.
    public static String id(PublicKey key) {
        return ENCODER.encodeToString(Digests.sha256().digest(key.getEncoded()));
    }

    /// The key set of all keys.
    public static ObjectNode set(List<PublicKey> keys) {
        ObjectNode set = JsonNodeFactory.instance.objectNode();
        var all = set.putArray("keys");
        keys.stream().distinct().forEach(key -> all.add(key(key)));
        return set;
    }

    private static ObjectNode key(PublicKey key) {
        JWK jwk =
                key instanceof ECPublicKey ec
                        ? new ECKey.Builder(Curve.forECParameterSpec(ec.getParams()), ec).build()
                        : new RSAKey.Builder((RSAPublicKey) key).build();
        Map<String, Object> fields = new HashMap<>(jwk.getRequiredParams());
        fields.putAll(Map.of("use", "sig", "kid", id(key), "alg", SigningAlgorithm.of(key)));
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        FIELDS.stream()
                .filter(fields::containsKey)
                .forEach(name -> json.put(name, String.valueOf(fields.get(name))));
        return json;
    }

    /// Reads a key; empty if it is not for signatures, or of another kind.
    ///
    /// @throws GeneralSecurityException if its values make no key
    public static Optional<PublicKey> read(JsonNode json) throws GeneralSecurityException {
        String type = json.path("kty").asText("");
        String curve = json.path("crv").asText("");
        if (!json.path("use").asText("sig").equals("sig")
                || !(type.equals("RSA") || (type.equals("EC") && CURVES.contains(curve)))) {
            return Optional.empty();
        }
        try {
            AsymmetricJWK key =
                    type.equals("RSA")
                            ? new RSAKey.Builder(number(json, "n"), number(json, "e")).build()
                            : new ECKey.Builder(
                                            Curve.parse(curve),
                                            number(json, "x"),
                                            number(json, "y"))
                                    .build();
            return Optional.of(key.toPublicKey());
        } catch (JOSEException | IllegalStateException e) {
            throw new InvalidKeyException(e.getMessage(), e);
        }
    }

    /// Decoded by the JDK, because Nimbus skips characters that are not Base64.
    private static Base64URL number(JsonNode json, String field) {
        return Base64URL.encode(Base64.getUrlDecoder().decode(json.path(field).asText("")));
    }
}
