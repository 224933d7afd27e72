package io.leme.gateway.authn;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Whoever reads the published keys gets the same ones.
@Tag("slow")
class JsonWebKeysTest {
    @ParameterizedTest
    @CsvSource({"RSA,2048,RS256,0", "EC,256,ES256,32", "EC,384,ES384,48", "EC,521,ES512,66"})
    void aPublishedKeyIsTheSame(String kind, int bits, String algorithm, int coordinateBytes)
            throws GeneralSecurityException {
        // Several, because some coordinates begin with zeros.
        for (int i = 0; i < (kind.equals("EC") ? 300 : 1); i++) {
            PublicKey key = newKey(kind, bits);

            JsonNode published = JsonWebKeys.set(List.of(key, key)).path("keys");

            assertThat(published).hasSize(1);
            JsonNode json = published.get(0);
            assertThat(json.path("alg").asText()).isEqualTo(algorithm);
            assertThat(json.path("kid").asText()).isEqualTo(JsonWebKeys.id(key)).hasSize(43);
            assertThat(JsonWebKeys.read(json)).contains(key);
            if (coordinateBytes > 0) {
                assertThat(bytes(json, "x")).hasSize(coordinateBytes);
                assertThat(bytes(json, "y")).hasSize(coordinateBytes);
            }
        }
    }

    private static PublicKey newKey(String kind, int bits) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(kind);
        generator.initialize(bits);
        return generator.generateKeyPair().getPublic();
    }

    private static byte[] bytes(JsonNode json, String field) {
        return Base64.getUrlDecoder().decode(json.path(field).asText());
    }
}
