package io.leme.common.jwt;

import static io.leme.common.jwt.SigningAlgorithm.HS256;
import static io.leme.common.jwt.SigningAlgorithm.HS512;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.security.Key;
import java.security.KeyPairGenerator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.crypto.Mac;
import org.junit.jupiter.api.Test;

class JsonWebTokenTest {
    private static final Key SECRET = HS256.secret(new byte[] {1, 2, 3});

    @Test
    void aTokenIsSignedOnlyByTheAlgorithmThatItsHeaderNames() throws Exception {
        JsonWebToken honest = token(HS256, SECRET, Map.of());
        JsonWebToken mislabelled = token(HS256, SECRET, Map.of("alg", "HS512"));

        assertThat(honest.isSignedBy(HS256, SECRET)).isTrue();
        assertThat(honest.isSignedBy(HS512, SECRET)).isFalse();
        assertThat(mislabelled.isSignedBy(HS256, SECRET)).isFalse();
    }

    @Test
    void aPublicKeyIsNoSharedSecret() throws Exception {
        Key open = KeyPairGenerator.getInstance("EC").generateKeyPair().getPublic();

        JsonWebToken token = token(HS256, HS256.secret(open.getEncoded()), Map.of());

        assertThat(token.isSignedBy(HS256, open)).isFalse();
        assertThat(Stream.of(SigningAlgorithm.values()).filter(each -> each.fits(open)))
                .containsExactly(SigningAlgorithm.of(open));
    }

    @Test
    void aTokenHasThreePartsAndOneObjectAsItsPayload() throws Exception {
        for (String payload : List.of("[]", "{} {}", "")) {
            assertThat(JsonWebToken.parse(JsonWebToken.sign(HS256, SECRET, Map.of(), payload)))
                    .isEmpty();
        }
        assertThat(JsonWebToken.parse(JsonWebToken.sign(HS256, SECRET, Map.of(), "{}") + "."))
                .isEmpty();
    }

    @Test
    void aSecretOfAnyLengthGivesTheSignatureOfPlainHmac() throws Exception {
        byte[] content = {1};
        for (SigningAlgorithm algorithm : List.of(HS256, SigningAlgorithm.HS384, HS512)) {
            for (int length : List.of(1, 16, 64, 65, 129)) {
                Key secret = algorithm.secret("s".repeat(length).getBytes(StandardCharsets.UTF_8));
                Mac mac = Mac.getInstance(secret.getAlgorithm());
                mac.init(secret);
                byte[] expected = mac.doFinal(content);

                assertThat(algorithm.sign(secret, content)).isEqualTo(expected);
                assertThat(algorithm.verifies(secret, content, expected)).isTrue();
            }
        }
    }

    @Test
    void aSignatureWithCharactersOutsideOfBase64IsRefused() throws Exception {
        String token = JsonWebToken.sign(HS256, SECRET, Map.of(), "{}") + "!";

        assertThat(JsonWebToken.parse(token).orElseThrow().isSignedBy(HS256, SECRET)).isFalse();
    }

    private static JsonWebToken token(
            SigningAlgorithm algorithm, Key key, Map<String, String> header) throws Exception {
        return JsonWebToken.parse(JsonWebToken.sign(algorithm, key, header, "{}")).orElseThrow();
    }
}
