package io.leme.common.jwt;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/// A JSON Web Token in compact form (RFC 7519). Nothing in it can be trusted before [#isSignedBy]
/// returns true.
///
/// The parser of Nimbus is not used, because it skips characters that are not Base64.
public final class JsonWebToken {
    private static final int PARTS = 3;
    private static final JsonMapper JSON =
            JsonMapper.builder().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build();

    private final JsonNode header;
    private final JsonNode payload;
    private final String signedText;
    private final String signature;

    private JsonWebToken(String[] parts) {
        this.header = json(parts[0]);
        this.payload = json(parts[1]);
        this.signedText = parts[0] + "." + parts[1];
        this.signature = parts[2];
    }

    /// Signs a payload and returns the compact form.
    ///
    /// @param parameters follow `alg` in the header
    public static String sign(
            SigningAlgorithm algorithm, Key key, Map<String, String> parameters, String payload)
            throws GeneralSecurityException {
        ObjectNode header = JSON.createObjectNode().put("alg", algorithm.label());
        parameters.forEach(header::put);
        String text = encode(bytes(header.toString())) + "." + encode(bytes(payload));
        return text + "." + encode(algorithm.sign(key, bytes(text)));
    }

    /// Empty if the text is a token of another kind.
    public static Optional<JsonWebToken> parse(String token) {
        String[] parts = token.split("\\.", PARTS + 1);
        return parts.length == PARTS
                ? Optional.of(new JsonWebToken(parts)).filter(each -> each.payload.isObject())
                : Optional.empty();
    }

    /// The parser's error is dropped, because it would quote the token.
    private static JsonNode json(String part) {
        try {
            return JSON.readTree(Base64.getUrlDecoder().decode(part));
        } catch (IOException | IllegalArgumentException _) {
            return MissingNode.getInstance();
        }
    }

    public JsonNode payload() {
        return payload;
    }

    public String issuer() {
        return payload.path("iss").asText("");
    }

    /// Empty if the token names no key.
    public String keyId() {
        return header.path("kid").asText("");
    }

    /// Empty if it is unknown.
    public Optional<SigningAlgorithm> algorithm() {
        return SigningAlgorithm.named(header.path("alg").asText(""));
    }

    /// Whether the header lists extensions that a recipient must understand.
    public boolean asksForExtensions() {
        return !header.path("crit").isEmpty();
    }

    /// Whether the header names this algorithm and the key verifies the signature. False for a key
    /// of another kind or size, so that the caller can try its next one.
    public boolean isSignedBy(SigningAlgorithm algorithm, Key key) {
        try {
            byte[] signed = Base64.getUrlDecoder().decode(signature);
            return header.path("alg").asText("").equals(algorithm.label())
                    && algorithm.verifies(key, bytes(signedText), signed);
        } catch (GeneralSecurityException | IllegalArgumentException _) {
            return false;
        }
    }

    private static String encode(byte[] part) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(part);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
