package io.leme.gateway.authn;

import static io.leme.gateway.authn.SampleTokens.bearing;
import static io.leme.gateway.authn.SampleTokens.encoded;
import static io.leme.gateway.authn.SampleTokens.newKeys;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.jwt.JsonWebKeys;
import io.leme.common.jwt.SigningAlgorithm;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceAccountTokensTest {
    private static final Instant NOW = Instant.parse("2026-11-23T12:00:00Z");
    private static final NamespacedName ROBOT = new NamespacedName("team", "robot");

    private static final String CREDENTIAL_ID = "authentication.kubernetes.io/credential-id";
    private static final UUID ID = UUID.fromString("0e9bd1ba-4a4e-4c6c-b1a1-0d3a9de0a3f7");

    private final KeyPair keys = newKeys("EC", 256);

    @Test
    void aTokenNamesItsAccountAndTheGroupsOfAccounts() {
        AuthenticationResult verdict = tokens(NOW, keys, "u1").authenticate(bearing(issued()));

        assertThat(verdict)
                .isEqualTo(
                        new AuthenticationResult.Known(
                                new User(
                                        "system:serviceaccount:team:robot",
                                        "u1",
                                        List.of(
                                                "system:serviceaccounts",
                                                "system:serviceaccounts:team",
                                                "system:authenticated"),
                                        new TreeMap<>(Map.of(CREDENTIAL_ID, List.of("JTI=" + ID)))),
                                TokenScope.STANDARD.audiences(),
                                NOW.plusSeconds(660)));
    }

    @ParameterizedTest
    @CsvSource({"-61,is not valid yet", "-60,", "659,", "660,has expired"})
    void aTokenIsGoodInItsTimeAndAMinuteAroundIt(int age, String reason) {
        var result = tokens(NOW.plusSeconds(age), keys, "u1").authenticate(bearing(issued()));

        if (reason == null) {
            assertThat(result).isInstanceOf(AuthenticationResult.Known.class);
        } else {
            assertThat(result)
                    .isEqualTo(new AuthenticationResult.Refused("service account token " + reason));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    "aud": | "audience": | true
                    ["https://kubernetes.default.svc.cluster.local"] | "vault" | false
                    "aud":[ | "aud":[7, | false
                    "iat":1 | "iat":2 | false
                    "nbf": | "nbf":"soon","x": | false
                    "kid":" | "kid":"other | false
                    "kid": | "key": | true
                    "kid": | "crit":["x"],"kid": | false
                    """)
    void aSignatureDoesNotMakeUpForWrongClaims(String old, String replacement, boolean known)
            throws GeneralSecurityException {
        String[] parts = issued().split("\\.", -1);
        String text =
                encoded(decoded(parts[0]).replace(old, replacement))
                        + "."
                        + encoded(decoded(parts[1]).replace(old, replacement));
        byte[] signature =
                SigningAlgorithm.of(keys.getPrivate())
                        .sign(keys.getPrivate(), text.getBytes(StandardCharsets.UTF_8));
        String token =
                text + "." + Base64.getUrlEncoder().withoutPadding().encodeToString(signature);

        assertThat(tokens(NOW, keys, "u1").authenticate(bearing(token)))
                .isInstanceOf(
                        known
                                ? AuthenticationResult.Known.class
                                : AuthenticationResult.Refused.class);
    }

    @Test
    void anOlderKeyOfAnotherSizeDoesNotHideTheNewOne() {
        KeyPair old = newKeys("RSA", 512);
        KeyPair next = newKeys("RSA", 1024);
        var both = new TokenKeys(next.getPrivate(), List.of(old.getPublic(), next.getPublic()));
        ServiceAccountTokens tokens = tokens(both, TokenScope.STANDARD);

        assertThat(tokens.authenticate(bearing(tokens.issue(claims(tokens.ownAudiences())))))
                .isInstanceOf(AuthenticationResult.Known.class);
    }

    @Test
    void anAccountThatWasMadeAnewIsAnotherOne() {
        assertThat(tokens(NOW, keys, "u2").authenticate(bearing(issued())))
                .isInstanceOf(AuthenticationResult.Refused.class);
    }

    @Test
    void aTokenThatWasVerifiedBeforeStillNeedsItsAccountAndItsTime() {
        AtomicReference<Instant> now = new AtomicReference<>(NOW);
        var accounts = new KnownObjects().add("serviceaccounts", ROBOT, "u1");
        ServiceAccountTokens tokens = tokens(now::get, keys, accounts);
        Credentials caller = bearing(issued());
        assertThat(tokens.authenticate(caller)).isInstanceOf(AuthenticationResult.Known.class);

        accounts.delete("serviceaccounts", ROBOT);
        assertThat(tokens.authenticate(caller)).isInstanceOf(AuthenticationResult.Refused.class);

        accounts.add("serviceaccounts", ROBOT, "u1");
        now.set(NOW.plusSeconds(659));
        assertThat(tokens.authenticate(caller)).isInstanceOf(AuthenticationResult.Known.class);
        now.set(NOW.plusSeconds(660));
        assertThat(tokens.authenticate(caller)).isInstanceOf(AuthenticationResult.Refused.class);
    }

    @Test
    void aTokenForOthersIsNotForTheGateway() {
        ServiceAccountTokens tokens = tokens(NOW, keys, "u1");
        String token = tokens.issue(claims(List.of("vault")));

        assertThat(tokens.authenticate(bearing(token)))
                .isInstanceOf(AuthenticationResult.Refused.class);
        var shown = bearing(token, "bank", "vault");
        assertThat(tokens.authenticate(shown))
                .isInstanceOfSatisfying(
                        AuthenticationResult.Known.class,
                        known -> assertThat(known.audiences()).containsExactly("vault"));
    }

    @Test
    void whatIsNotSignedByThisKeyIsRefused() {
        String token = issued();
        String[] parts = token.split("\\.");
        String payload = decoded(parts[1]);
        String other = encoded(payload.replace("robot", "admin"));
        String unsigned = encoded("{\"alg\":\"none\"}") + "." + parts[1] + ".";

        ServiceAccountTokens tokens = tokens(NOW, keys, "u1");
        for (String bad : List.of(parts[0] + "." + other + "." + parts[2], unsigned, token + "*")) {
            assertThat(tokens.authenticate(bearing(bad)))
                    .as(bad)
                    .isInstanceOf(AuthenticationResult.Refused.class);
        }
        assertThat(tokens(NOW, newKeys("EC", 256), "u1").authenticate(bearing(token)))
                .isInstanceOf(AuthenticationResult.Refused.class);
    }

    @ParameterizedTest
    @CsvSource({"RSA,1024,RS256", "EC,256,ES256", "EC,384,ES384", "EC,521,ES512"})
    void aTokenIsSignedWithTheAlgorithmOfItsKey(String kind, int bits, String algorithm) {
        KeyPair pair = newKeys(kind, bits);
        var both = new TokenKeys(pair.getPrivate(), List.of(keys.getPublic(), pair.getPublic()));
        ServiceAccountTokens tokens = tokens(both, TokenScope.STANDARD);

        String token = tokens.issue(claims(TokenScope.STANDARD.audiences()));

        assertThat(decoded(token.split("\\.")[0]))
                .isEqualTo(
                        "{\"alg\":\"%s\",\"kid\":\"%s\"}"
                                .formatted(algorithm, JsonWebKeys.id(pair.getPublic())));
        assertThat(tokens.authenticate(bearing(token)))
                .isInstanceOf(AuthenticationResult.Known.class);
        assertThat(tokens.authenticate(bearing(issued())))
                .as("a token of the key that signed before")
                .isInstanceOf(AuthenticationResult.Known.class);
    }

    @Test
    void tokensOfEarlierIssuersAreAccepted() {
        var pair = new TokenKeys(keys.getPrivate(), List.of(keys.getPublic()));
        var former = new TokenScope(List.of("https://old"), List.of("api"));
        var present = new TokenScope(List.of("https://new", "https://old"), List.of("api"));
        String old = tokens(pair, former).issue(claims(List.of("api")));
        String current = tokens(pair, present).issue(claims(List.of("api")));

        assertThat(decoded(current.split("\\.")[1])).contains("\"iss\":\"https://new\"");
        assertThat(tokens(pair, present).authenticate(bearing(old)))
                .isInstanceOf(AuthenticationResult.Known.class);
        assertThat(tokens(pair, former).authenticate(bearing(current)))
                .isEqualTo(new AuthenticationResult.Absent());
    }

    @ParameterizedTest
    @CsvSource({"opaque", "a.b.c", "..", "e30.e30.", "e30.e30.e30.e30"})
    void whatIsNoSuchTokenIsLeftToOthers(String token) {
        assertThat(tokens(NOW, keys, "u1").authenticate(bearing(token)))
                .isEqualTo(new AuthenticationResult.Absent());
    }

    private String issued() {
        return tokens(NOW, keys, "u1").issue(claims(TokenScope.STANDARD.audiences()));
    }

    private static ServiceAccountClaims claims(List<String> audiences) {
        return new ServiceAccountClaims(
                ROBOT, "u1", audiences, List.of(), NOW, NOW.plus(Duration.ofMinutes(10)));
    }

    private static ServiceAccountTokens tokens(Instant now, KeyPair keys, String uid) {
        return tokens(
                InstantSource.fixed(now),
                keys,
                new KnownObjects().add("serviceaccounts", ROBOT, uid));
    }

    private static ServiceAccountTokens tokens(
            InstantSource clock, KeyPair keys, TokenObjects objects) {
        return new ServiceAccountTokens(
                new TokenKeys(keys.getPrivate(), List.of(keys.getPublic())),
                TokenScope.STANDARD,
                clock,
                () -> ID,
                objects);
    }

    private static ServiceAccountTokens tokens(TokenKeys keys, TokenScope scope) {
        return new ServiceAccountTokens(
                keys,
                scope,
                InstantSource.fixed(NOW),
                () -> ID,
                new KnownObjects().add("serviceaccounts", ROBOT, "u1"));
    }

    private static String decoded(String part) {
        return new String(Base64.getUrlDecoder().decode(part), StandardCharsets.UTF_8);
    }
}
