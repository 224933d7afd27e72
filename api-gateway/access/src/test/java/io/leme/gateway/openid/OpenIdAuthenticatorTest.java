package io.leme.gateway.openid;

import static io.leme.gateway.authn.SampleTokens.bearing;
import static io.leme.gateway.authn.SampleTokens.encoded;
import static io.leme.gateway.authn.SampleTokens.newKeys;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.common.jwt.JsonWebKeys;
import io.leme.common.jwt.SigningAlgorithm;
import io.leme.gateway.authn.AuthenticationResult;
import io.leme.gateway.authn.TokenScope;
import io.leme.gateway.outbound.HttpUrl;
import io.leme.machinery.meta.User;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Whom the ID tokens of an issuer name, and which are accepted.
class OpenIdAuthenticatorTest {
    private static final Instant NOW = Instant.parse("2026-11-23T12:00:00Z");
    private static final String ISSUER = "https://login.example.com/tenant";
    private static final String CREDENTIAL_ID = "authentication.kubernetes.io/credential-id";
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final OpenIdClaims CLAIMS =
            new OpenIdClaims(
                    Set.of("kube"),
                    List.of(TokenRule.requiredClaim("tenant", "a")),
                    new UserMapping(
                            UserMapping.Attribute.ofClaim("email", "oidc:"),
                            Optional.empty(),
                            Optional.of(UserMapping.Attribute.ofClaim("groups", "g:")),
                            Map.of()),
                    List.of());
    private static final OpenIdIssuer SOURCE =
            new OpenIdIssuer(
                    ISSUER, "", List.of(), Set.of("RS256", "ES256", "PS384"), Optional.empty());

    /// Long enough for PS512. A key of 2048 bits takes seconds.
    private static final KeyPair RSA = newKeys("RSA", 1088);

    private static final KeyPair CURVE = newKeys("EC", 256);

    private final AtomicReference<Instant> now = new AtomicReference<>(NOW);
    private final List<HttpUrl> asked = new ArrayList<>();
    private JsonNode published = JsonWebKeys.set(List.of(RSA.getPublic(), CURVE.getPublic()));
    private String namedIssuer = ISSUER;
    private int answerSeconds;
    private final OpenIdAuthenticator authenticator =
            new OpenIdAuthenticator(
                    SOURCE,
                    CLAIMS,
                    TokenScope.STANDARD,
                    new IssuerKeys(SOURCE, this::document, now::get),
                    now::get);

    @ParameterizedTest
    @CsvSource({"RS256", "ES256", "PS384"})
    void aTokenNamesTheUserAndItsGroups(String algorithm) {
        assertThat(verdict(signed(algorithm, payload())))
                .isEqualTo(
                        new AuthenticationResult.Known(
                                new User(
                                                "oidc:jane@example.com",
                                                "",
                                                List.of("g:dev", "g:ops", "system:authenticated"))
                                        .with(Map.of(CREDENTIAL_ID, List.of("JTI=t1"))),
                                TokenScope.STANDARD.audiences(),
                                Instant.ofEpochSecond(payload().path("exp").asLong())));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "aud | \"other\" | false",
                "aud | \"kube\" | true",
                "exp | 1795435200 | false",
                "exp | null | false",
                "nbf | 1795435260 | true",
                "nbf | 1795435261 | false",
                "nbf | 18446744073709551616 | false",
                "nbf | \"tomorrow\" | false",
                "exp | \"1795435201\" | true",
                "exp | 1795435201.5 | true",
                "iat | true | false",
                "aud | [\"kube\", 7] | false",
                "sub | 7 | false",
                "_claim_names | {\"groups\": \"elsewhere\"} | false",
                "groups | 7 | false",
                "tenant | \"b\" | false",
                "tenant | null | false",
                "email | \"\" | false",
                "email | 7 | false",
                "email_verified | false | false",
                "email_verified | \"true\" | false",
                "email_verified | true | true",
                "groups | \"dev\" | true"
            })
    void theClaimsDecide(String claim, String value, boolean known) throws IOException {
        ObjectNode payload = payload();
        JsonNode tree = JSON.readTree(value);
        payload.set(claim, tree);

        assertThat(verdict(signed("RS256", payload)) instanceof AuthenticationResult.Known)
                .isEqualTo(known);
    }

    @Test
    void whatTheIssuerHasNotSignedIsRefused() {
        String[] parts = signed("RS256", payload()).split("\\.", -1);
        String admin = encoded(payload().put("email", "admin@example.com").toString());
        for (String bad :
                List.of(
                        parts[0] + "." + admin + "." + parts[2],
                        encoded("{\"alg\":\"none\"}") + "." + parts[1] + ".",
                        encoded("{\"alg\":\"HS256\"}") + "." + parts[1] + "." + parts[2],
                        encoded("{\"alg\":\"ES256\"}") + "." + parts[1] + "." + parts[2])) {
            assertThat(verdict(bad)).as(bad).isInstanceOf(AuthenticationResult.Refused.class);
        }
        assertThat(verdict(signed("RS512", payload())))
                .as("an algorithm that is not accepted")
                .isInstanceOf(AuthenticationResult.Refused.class);
    }

    @Test
    void tokensOfOtherIssuersAreLeftToOthers() {
        ObjectNode other = payload().put("iss", "https://other");

        assertThat(verdict(signed("RS256", other))).isEqualTo(new AuthenticationResult.Absent());
        assertThat(verdict("opaque")).isEqualTo(new AuthenticationResult.Absent());
        assertThat(asked).isEmpty();
    }

    @Test
    void newKeysAreFetchedWhenATokenNamesOneButNotForEachToken() {
        published = JsonWebKeys.set(List.of(CURVE.getPublic()));
        assertThat(verdict(signed("ES256", payload())))
                .isInstanceOf(AuthenticationResult.Known.class);
        published = JsonWebKeys.set(List.of(RSA.getPublic()));
        String token = signed("RS256", payload());

        assertThat(verdict(token)).isInstanceOf(AuthenticationResult.Refused.class);
        assertThat(asked).hasSize(2);

        now.set(NOW.plusSeconds(10));
        assertThat(verdict(token)).isInstanceOf(AuthenticationResult.Known.class);
        assertThat(asked).hasSize(4);
    }

    @ParameterizedTest
    @CsvSource({"k,ES256,ES256", "'',ES256,ES256", "k,RS256,ES256", "k,ES256,PS384"})
    void aKeyThatIsReplacedUnderItsIdEndsWithItsTokens(String id, String before, String after) {
        KeyPair first = before.startsWith("ES") ? CURVE : RSA;
        KeyPair second = after.startsWith("ES") ? newKeys("EC", 256) : RSA;
        String old = signed(before, id, first, payload());
        String next = signed(after, id, second, payload());
        publish(id, first);
        assertThat(verdict(old)).isInstanceOf(AuthenticationResult.Known.class);

        publish(id, second);
        now.set(NOW.plusSeconds(10));

        assertThat(verdict(next)).isInstanceOf(AuthenticationResult.Known.class);
        assertThat(verdict(old)).isInstanceOf(AuthenticationResult.Refused.class);
        assertThat(asked).hasSize(4);
    }

    @Test
    void everyKeyOfAnIdIsTriedWhateverItsSize() {
        publish("k", newKeys("RSA", 512), CURVE, RSA);

        assertThat(verdict(signed("RS256", "k", RSA, payload())))
                .isInstanceOf(AuthenticationResult.Known.class);
    }

    @Test
    void aSlowIssuerThatFailsGetsItsPauseAndKeepsItsKeys() {
        publish("k", CURVE);
        assertThat(verdict(signed("ES256", "k", CURVE, payload())))
                .isInstanceOf(AuthenticationResult.Known.class);
        namedIssuer = "https://other";
        answerSeconds = 15;
        now.set(NOW.plusSeconds(10));

        for (int i = 0; i < 3; i++) {
            assertThat(verdict(signed("RS256", "k", RSA, payload())))
                    .isInstanceOf(AuthenticationResult.Refused.class);
        }

        assertThat(asked).hasSize(3);
        assertThat(verdict(signed("ES256", "k", CURVE, payload().put("jti", "t2"))))
                .isInstanceOf(AuthenticationResult.Known.class);
    }

    @Test
    void anIdThatIsNoTextIsNotPassedOn() {
        var known = (AuthenticationResult.Known) verdict(signed("ES256", payload().put("jti", 7)));

        assertThat(known.user().extra()).isEmpty();
    }

    @Test
    void onlyGoogleMayLeaveOutTheScheme() {
        var google =
                new OpenIdIssuer(
                        "https://accounts.google.com", "", List.of(), Set.of(), Optional.empty());

        assertThat(google.isNamedBy("accounts.google.com")).isTrue();
        assertThat(SOURCE.isNamedBy("login.example.com/tenant")).isFalse();
        assertThat(SOURCE.isNamedBy("accounts.google.com")).isFalse();
    }

    private void publish(String id, KeyPair... pairs) {
        published = JsonWebKeys.set(Stream.of(pairs).map(KeyPair::getPublic).toList());
        published.path("keys").forEach(key -> ((ObjectNode) key).put("kid", id));
    }

    @Test
    void theDocumentOfAnotherIssuerIsNotBelieved() {
        namedIssuer = "https://login.example.com/";

        assertThat(verdict(signed("RS256", payload())))
                .isInstanceOf(AuthenticationResult.Refused.class);
        assertThat(asked).hasSize(1);
    }

    @Test
    void newKeysAreFetchedAfterTheClockIsSetBack() {
        var keys = new IssuerKeys(SOURCE, this::document, now::get);
        keys.refresh();

        now.set(NOW.minus(Duration.ofDays(730)));
        keys.refresh();
        keys.refresh();

        assertThat(asked).hasSize(4);
    }

    private JsonNode document(HttpUrl address) throws IOException {
        asked.add(address);
        now.set(now.get().plusSeconds(answerSeconds));
        return switch (address.toString()) {
            case ISSUER + "/.well-known/openid-configuration" ->
                    JSON.createObjectNode()
                            .put("issuer", namedIssuer)
                            .put("jwks_uri", "https://keys.example.com/all");
            case "https://keys.example.com/all" -> published;
            default -> throw new IOException("nothing is there");
        };
    }

    private AuthenticationResult verdict(String token) {
        return authenticator.authenticate(bearing(token));
    }

    private static ObjectNode payload() {
        ObjectNode payload = JSON.createObjectNode();
        payload.put("iss", ISSUER).put("sub", "1").put("email", "jane@example.com");
        payload.put("exp", NOW.getEpochSecond() + 60).put("jti", "t1").put("tenant", "a");
        payload.putArray("aud").add("web").add("kube");
        payload.putArray("groups").add("dev").add("ops");
        return payload;
    }

    private static String signed(String algorithm, ObjectNode payload) {
        KeyPair keys = algorithm.startsWith("ES") ? CURVE : RSA;
        return signed(algorithm, JsonWebKeys.id(keys.getPublic()), keys, payload);
    }

    private static String signed(String algorithm, String id, KeyPair keys, ObjectNode payload) {
        String header = "{\"alg\":\"%s\",\"kid\":\"%s\"}".formatted(algorithm, id);
        String text = encoded(header) + "." + encoded(payload.toString());
        try {
            byte[] signature =
                    SigningAlgorithm.valueOf(algorithm)
                            .sign(keys.getPrivate(), text.getBytes(StandardCharsets.US_ASCII));
            return text + "." + Base64.getUrlEncoder().withoutPadding().encodeToString(signature);
        } catch (GeneralSecurityException broken) {
            throw new AssertionError(broken);
        }
    }
}
