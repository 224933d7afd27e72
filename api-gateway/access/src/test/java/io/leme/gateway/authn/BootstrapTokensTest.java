package io.leme.gateway.authn;

import static io.leme.gateway.authn.SampleTokens.bearing;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Who joins a cluster by a token that `kubeadm token create` has written.
class BootstrapTokensTest {
    private static final Instant NOW = Instant.parse("2026-11-23T12:00:00Z");
    private static final String TYPE = "bootstrap.kubernetes.io/token";
    private static final String TOKEN = "abc123.0123456789abcdef";
    private static final NamespacedName SECRET =
            new NamespacedName("kube-system", "bootstrap-token-abc123");

    private final KnownObjects objects = new KnownObjects();
    private final Authenticator authenticator =
            new BootstrapTokenAuthenticator(objects, TokenScope.STANDARD, InstantSource.fixed(NOW));

    @Test
    void aTokenNamesItsIdAndTheGroupsOfItsSecret() {
        store(TYPE, Map.of("auth-extra-groups", "system:bootstrappers:z,system:bootstrappers:a:b"));

        assertThat(verdict(TOKEN))
                .isEqualTo(
                        new AuthenticationResult.Known(
                                new User(
                                        "system:bootstrap:abc123",
                                        "",
                                        List.of(
                                                "system:bootstrappers",
                                                "system:bootstrappers:a:b",
                                                "system:bootstrappers:z",
                                                "system:authenticated")),
                                TokenScope.STANDARD.audiences()));
    }

    @ParameterizedTest
    @CsvSource({
        "expiration,2026-11-23T12:00:01Z,true",
        "expiration,2026-11-23T12:00:00Z,false",
        "expiration,soon,false",
        "usage-bootstrap-authentication,false,false",
        "usage-bootstrap-authentication,1,false",
        "auth-extra-groups,system:masters,false",
        "auth-extra-groups,'system:bootstrappers:a,',false",
        "token-secret,0123456789abcdee,false",
        "token-id,abc124,false"
    })
    void theSecretDecides(String key, String value, boolean known) {
        store(TYPE, Map.of(key, value));

        assertThat(verdict(TOKEN) instanceof AuthenticationResult.Known).isEqualTo(known);
    }

    @Test
    void aSecretOfAnotherTypeOrThatIsBeingDeletedHasNoToken() {
        store("Opaque", Map.of());
        assertThat(verdict(TOKEN)).isInstanceOf(AuthenticationResult.Refused.class);

        store(TYPE, Map.of());
        assertThat(verdict(TOKEN)).isInstanceOf(AuthenticationResult.Known.class);
        objects.deleteAt("secrets", SECRET, NOW);
        assertThat(verdict(TOKEN)).isInstanceOf(AuthenticationResult.Refused.class);
    }

    @Test
    void otherTokensAreLeftToOthers() {
        for (String other : List.of("", "abc123", "ABC123.0123456789abcdef", TOKEN + "0")) {
            assertThat(verdict(other)).as(other).isEqualTo(new AuthenticationResult.Absent());
        }
    }

    private void store(String type, Map<String, String> changes) {
        Map<String, String> data =
                new HashMap<>(
                        Map.of(
                                "token-id", "abc123",
                                "token-secret", "0123456789abcdef",
                                "usage-bootstrap-authentication", "true"));
        data.putAll(changes);
        objects.addSecret(SECRET, type, data);
    }

    private AuthenticationResult verdict(String token) {
        return authenticator.authenticate(bearing(token));
    }
}
