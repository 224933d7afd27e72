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
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tokens that are bound to an object end with it.
class BoundTokensTest {
    private static final Instant NOW = Instant.parse("2026-11-23T12:00:00Z");
    private static final NamespacedName ROBOT = new NamespacedName("team", "robot");
    private static final String EXTRA = "authentication.kubernetes.io/";

    private final KnownObjects objects = new KnownObjects().add("serviceaccounts", ROBOT, "u1");
    private final ServiceAccountTokens tokens =
            new ServiceAccountTokens(
                    newTokenKeys(),
                    TokenScope.STANDARD,
                    InstantSource.fixed(NOW),
                    UUID::randomUUID,
                    objects);

    @ParameterizedTest
    @CsvSource({"Pod,pods,team", "Secret,secrets,team", "Node,nodes,''"})
    void aTokenEndsWithTheObjectThatItIsBoundTo(String kind, String resource, String namespace) {
        var name = new NamespacedName(namespace, "x");
        objects.add(resource, name, "u2");
        String token = issue(new ServiceAccountClaims.Bound(kind, "x", "u2"));
        assertThat(isKnown(token)).isTrue();

        objects.add(resource, name, "u3");
        assertThat(((AuthenticationResult.Refused) verdict(token)).reason())
                .as("another object of the same name")
                .contains("UID (u3) does not match");

        objects.add(resource, name, "u2");
        assertThat(isKnown(token)).isTrue();
        objects.deleteAt(resource, name, NOW.minusSeconds(61));
        assertThat(isKnown(token)).isFalse();

        objects.delete(resource, name);
        assertThat(isKnown(token)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "pods,x,0,true",
        "pods,x,60,true",
        "pods,x,61,false",
        "serviceaccounts,robot,61,false"
    })
    void anObjectThatIsBeingDeletedCountsForAnotherMinute(
            String resource, String name, int secondsAgo, boolean known) {
        objects.add("pods", new NamespacedName("team", "x"), "u2");
        String token = issue(new ServiceAccountClaims.Bound("Pod", "x", "u2"));

        objects.deleteAt(resource, new NamespacedName("team", name), NOW.minusSeconds(secondsAgo));

        assertThat(isKnown(token)).isEqualTo(known);
    }

    @Test
    void theUserOfAPodsTokenTellsThePodAndItsNodeWhichMayBeGone() {
        objects.add("pods", new NamespacedName("team", "x"), "u2");
        String token =
                issue(
                        new ServiceAccountClaims.Bound("Node", "n1", "u3"),
                        new ServiceAccountClaims.Bound("Pod", "x", "u2"));

        assertThat(verdict(token))
                .isInstanceOfSatisfying(
                        AuthenticationResult.Known.class,
                        known ->
                                assertThat(known.user().extra())
                                        .containsEntry(EXTRA + "node-name", List.of("n1"))
                                        .containsEntry(EXTRA + "node-uid", List.of("u3"))
                                        .containsEntry(EXTRA + "pod-name", List.of("x"))
                                        .containsEntry(EXTRA + "pod-uid", List.of("u2"))
                                        .containsKey(EXTRA + "credential-id")
                                        .hasSize(5));
    }

    @ParameterizedTest
    @CsvSource({
        "true,Pod,3607,api,true",
        "false,Pod,3607,api,false",
        "true,Secret,3607,api,false",
        "true,Pod,3600,api,false",
        "true,Pod,3607,vault,false"
    })
    void onlyTheTokenThatIsMountedIntoAPodOutlastsItsTime(
            boolean extend, String kind, int seconds, String audience, boolean outlasts) {
        var name = new NamespacedName("team", "x");
        objects.add("pods", name, "u2").add("secrets", name, "u2");
        var scope = new TokenScope(List.of("api"), List.of("api"), Optional.empty(), extend, true);
        var later =
                new ServiceAccountTokens(
                        newTokenKeys(),
                        scope,
                        InstantSource.fixed(NOW.plusSeconds(4000)),
                        UUID::randomUUID,
                        objects);
        String token =
                later.issue(
                        new ServiceAccountClaims(
                                ROBOT,
                                "u1",
                                List.of(audience),
                                List.of(new ServiceAccountClaims.Bound(kind, "x", "u2")),
                                NOW,
                                NOW.plusSeconds(seconds)));
        var audit = new AuditAnnotations(AuditLevel.METADATA);

        AuthenticationResult result =
                audit.around(() -> later.authenticate(bearing(token, audience)));

        assertThat(result instanceof AuthenticationResult.Known).isEqualTo(outlasts);
        assertThat(audit.toMap().get("authentication.k8s.io/stale-token"))
                .isEqualTo(
                        outlasts
                                ? "subject: system:serviceaccount:team:robot, seconds"
                                        + " after warning threshold: 393"
                                : null);
    }

    private boolean isKnown(String token) {
        return verdict(token) instanceof AuthenticationResult.Known;
    }

    private AuthenticationResult verdict(String token) {
        return tokens.authenticate(bearing(token));
    }

    private String issue(ServiceAccountClaims.Bound... bound) {
        return tokens.issue(
                new ServiceAccountClaims(
                        ROBOT,
                        "u1",
                        TokenScope.STANDARD.audiences(),
                        List.of(bound),
                        NOW,
                        NOW.plusSeconds(600)));
    }
}
