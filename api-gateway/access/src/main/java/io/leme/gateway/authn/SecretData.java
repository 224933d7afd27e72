package io.leme.gateway.authn;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/// Reads the values of secrets, which are in Base64.
final class SecretData {
    private SecretData() {}

    /// The value as text; empty if it is absent or not in Base64.
    static String get(ObjectNode secret, String key) {
        try {
            byte[] value = Base64.getDecoder().decode(secret.path("data").path(key).asText(""));
            return new String(value, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException _) {
            return "";
        }
    }
}
