package io.leme.gateway.authn;

import static io.leme.gateway.authn.SampleTokens.bearing;
import static io.leme.gateway.authn.SampleTokens.newTokenKeys;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.machinery.audit.AuditAnnotations;
import io.leme.machinery.audit.AuditLevel;
import io.leme.machinery.meta.NamespacedName;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tokens that kube-controller-manager writes into secrets.
class SecretTokensTest {
    private static final Instant NOW = Instant.parse("2026-11-23T12:00:00Z");
    private static final NamespacedName ROBOT = new NamespacedName("team", "robot");
    private static final NamespacedName SECRET = new NamespacedName("team", "robot-token");
    private static final String PAYLOAD =
            """
            {"iss":"kubernetes/serviceaccount","kubernetes.io/serviceaccount/namespace":"team",
            "kubernetes.io/serviceaccount/secret.name":"robot-token",
            "kubernetes.io/serviceaccount/service-account.name":"robot",
            "kubernetes.io/serviceaccount/service-account.uid":"u1",
            "sub":"system:serviceaccount:team:robot"}\
            """;

    private final TokenKeys keys = newTokenKeys();
    private final KnownObjects objects = new KnownObjects().add("serviceaccounts", ROBOT, "u1");
    private final ServiceAccountTokens tokens =
            new ServiceAccountTokens(
                    keys, TokenScope.STANDARD, InstantSource.fixed(NOW), UUID::randomUUID, objects);

    @Test
    void aTokenIsValidWhileItsSecretHasIt() {
        String token = signed(PAYLOAD);
        assertThat(verdict(token)).isInstanceOf(AuthenticationResult.Refused.class);

        store(token);
        assertThat(verdict(token))
                .isEqualTo(
                        new AuthenticationResult.Known(
                                ServiceAccountTokens.user(ROBOT, "u1"),
                                TokenScope.STANDARD.audiences()));

        store(signed(PAYLOAD));
        assertThat(verdict(token)).as("replaced").isInstanceOf(AuthenticationResult.Refused.class);
    }

    @Test
    void aTokenThatWasMarkedInvalidOrWhoseAccountIsGoneIsRefused() {
        String token = signed(PAYLOAD);
        store(token);
        objects.label("secrets", SECRET, "kubernetes.io/legacy-token-invalid-since");
        assertThat(verdict(token)).isInstanceOf(AuthenticationResult.Refused.class);

        store(token);
        objects.deleteAt("secrets", SECRET, NOW);
        assertThat(verdict(token)).isInstanceOf(AuthenticationResult.Refused.class);

        store(token);
        assertThat(verdict(token)).isInstanceOf(AuthenticationResult.Known.class);
        objects.deleteAt("serviceaccounts", ROBOT, NOW);
        assertThat(verdict(token)).isInstanceOf(AuthenticationResult.Refused.class);
        objects.add("serviceaccounts", ROBOT, "u2");
        assertThat(verdict(token)).isInstanceOf(AuthenticationResult.Refused.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "system:serviceaccount:team:robot|system:serviceaccount:team:admin",
                "\"kubernetes/serviceaccount\"|\"https://kubernetes.default.svc.cluster.local\"",
                "\"sub\"|\"aud\":\"vault\",\"sub\"",
                "\"u1\"|\"\"",
                "service-account.name\":\"robot|service-account.name\":\"admin",
                "/namespace\":\"team|/namespace\":\"kube-system"
            })
    void aTokenWithOtherClaimsIsRefused(String change) {
        String[] parts = change.split("\\|", -1);
        String token = signed(PAYLOAD.replace(parts[0], parts[1]));
        store(token);

        assertThat(verdict(token)).isInstanceOf(AuthenticationResult.Refused.class);
    }

    @Test
    void aTokenIsForTheGatewayAlone() {
        String token = signed(PAYLOAD);
        store(token);

        var shown = bearing(token, "vault");
        assertThat(tokens.authenticate(shown)).isInstanceOf(AuthenticationResult.Refused.class);
    }

    @Test
    void theUseOfATokenIsNotedInItsSecretAndAudited() {
        String token = signed(PAYLOAD);
        store(token);
        var audit = new AuditAnnotations(AuditLevel.METADATA);

        var _ = audit.around(() -> verdict(token));

        assertThat(objects.find("secrets", SECRET).orElseThrow().at("/metadata/labels"))
                .hasToString("{\"kubernetes.io/legacy-token-last-used\":\"2026-11-23\"}");
        assertThat(audit.toMap())
                .isEqualTo(
                        Map.of(
                                "authentication.k8s.io/legacy-token",
                                "system:serviceaccount:team:robot",
                                "authentication.k8s.io/legacy-token-manual-secret",
                                "robot-token"));
    }

    @Test
    void withoutLookupATokenNeedsNoSecret() {
        List<String> names = TokenScope.STANDARD.issuers();
        var trusting =
                new ServiceAccountTokens(
                        keys,
                        new TokenScope(names, names, Optional.empty(), true, false),
                        InstantSource.fixed(NOW),
                        UUID::randomUUID,
                        new KnownObjects());

        assertThat(trusting.authenticate(bearing(signed(PAYLOAD))))
                .isInstanceOf(AuthenticationResult.Known.class);
    }

    private void store(String token) {
        objects.addSecret(SECRET, "kubernetes.io/service-account-token", Map.of("token", token));
    }

    private AuthenticationResult verdict(String token) {
        return tokens.authenticate(bearing(token));
    }

    private String signed(String payload) {
        return keys.sign(Map.of(), payload);
    }
}
