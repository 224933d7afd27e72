package io.leme.gateway.kind.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.authn.ServiceAccountTokens;
import io.leme.gateway.authn.TokenKeys;
import io.leme.gateway.authn.TokenScope;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.registry.CatalogLookup;
import io.leme.gateway.registry.RequestContext;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.option.WriteOptions;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Whom a request for a token names, and what it binds the token to.
class TokenRequestsTest extends EngineFixture {
    private static final String POD =
            "{'metadata':{'name':'%s'},'spec':{'serviceAccountName':'%s',"
                    + "'containers':[{'name':'c','image':'i'}]}}";

    private final TokenRequests requests =
            new TokenRequests(
                    new CatalogLookup(() -> catalog),
                    new ServiceAccountTokens(
                            keys(),
                            new TokenScope(
                                    List.of("issuer"),
                                    List.of("api"),
                                    Optional.of(Duration.ofHours(2))),
                            InstantSource.fixed(NOW),
                            UUID::randomUUID,
                            (_, _) -> Optional.empty()),
                    InstantSource.fixed(NOW));

    @BeforeEach
    void makeTheAccount() {
        create(resource("", "serviceaccounts"), "{'metadata':{'name':'robot'}}");
    }

    @Test
    void theAnswerNamesTheAccountThatARequestLeavesOpen() {
        ObjectNode answer = request("{}");

        assertThat(answer.at("/metadata/name").asText()).isEqualTo("robot");
        assertThat(answer.at("/metadata/uid").asText()).isEqualTo(uid());
        assertThat(answer.at("/status/token").asText()).isNotEmpty();
    }

    @Test
    void aRequestForAnotherAccountIsRefused() {
        assertRefused(
                422,
                "TokenRequest.authentication.k8s.io \"robot\" is invalid: metadata.name: "
                        + "Invalid value: \"other\": must match the service account name if "
                        + "specified",
                () -> request("{'metadata':{'name':'other'}}"));
        assertRefused(
                409,
                "Operation cannot be fulfilled on TokenRequest.authentication.k8s.io \"robot\": "
                        + "the UID in the token request (old) does not match the UID of the "
                        + "service account ("
                        + uid()
                        + ")",
                () -> request("{'metadata':{'uid':'old'}}"));
    }

    @Test
    void aTokenIsBoundToAPodOfTheAccountAlone() {
        create(resource("", "pods"), POD.formatted("own", "robot"));
        create(resource("", "pods"), POD.formatted("foreign", "default"));

        assertThat(request(bound("v1", "Pod", "own")).at("/status/token").asText()).isNotEmpty();
        assertRefused(
                400,
                "cannot bind token for serviceaccount \"robot\" to pod running with different "
                        + "serviceaccount name.",
                () -> request(bound("v1", "Pod", "foreign")));
    }

    @Test
    void aTokenOfAPodTellsItsNodeAlsoWhenThatIsGone() {
        String placed = POD.replace("'spec':{", "'spec':{'nodeName':'%s',");
        create(resource("", "nodes"), "{'metadata':{'name':'n1'}}");
        create(resource("", "pods"), placed.formatted("a", "n1", "robot"));
        create(resource("", "pods"), placed.formatted("b", "gone", "robot"));
        create(resource("", "pods"), POD.formatted("c", "robot"));

        assertThat(claim("a").path("node").path("name").asText()).isEqualTo("n1");
        assertThat(claim("a").path("node").path("uid").asText())
                .isEqualTo(resource("", "nodes").get(name("", "n1"), "").meta().uid());
        assertThat(claim("b").path("node")).hasToString("{\"name\":\"gone\"}");
        assertThat(claim("c").has("node")).isFalse();
        assertThat(claim("c").path("pod").path("name").asText()).isEqualTo("c");
    }

    private JsonNode claim(String pod) {
        String token = request(bound("v1", "Pod", pod)).at("/status/token").asText();
        byte[] payload = Base64.getUrlDecoder().decode(token.split("\\.", -1)[1]);
        return tree(new String(payload, StandardCharsets.UTF_8)).path("kubernetes.io");
    }

    @Test
    void aTokenIsBoundToNothingOfOtherKindsOrWithoutAName() {
        assertRefused(
                400,
                "Name parameter invalid: \"a/b\": may not contain '/'",
                () -> request(bound("v1", "Node", "a/b")));
        assertRefused(400, "Name parameter required.", () -> request(bound("v1", "Pod", "")));
        assertRefused(
                400,
                "cannot bind token to object of type apps/v1, Kind=Pod",
                () -> request(bound("apps/v1", "Pod", "own")));
        assertRefused(
                400,
                "cannot bind token to object of type /v1, Kind=ConfigMap",
                () -> request(bound("v1", "ConfigMap", "own")));
    }

    @Test
    void aTokenLastsAtLeastTenMinutes() {
        String told =
                "TokenRequest.authentication.k8s.io \"\" is invalid: spec.expirationSeconds:"
                        + " Invalid"
                        + " value: ";
        assertRefused(
                422,
                told + "599: may not specify a duration less than 10 minutes",
                () -> request("{'spec':{'expirationSeconds':599}}"));
        assertRefused(
                422,
                told + "4294967297: may not specify a duration larger than 2^32 seconds",
                () -> request("{'spec':{'expirationSeconds':4294967297}}"));
        assertThat(
                        request("{'spec':{'expirationSeconds':600}}")
                                .at("/status/expirationTimestamp")
                                .asText())
                .isEqualTo("2026-11-23T01:12:03Z");
    }

    @Test
    void aTokenLastsNoLongerThanTheLimit() {
        List<String> warnings = new ArrayList<>();

        ObjectNode answer =
                requests.perform(
                        new RequestContext(User.GATEWAY, warnings::add),
                        name("default", "robot"),
                        tree("{'spec':{'expirationSeconds':7201}}"),
                        WriteOptions.DEFAULT);

        assertThat(answer.at("/spec/expirationSeconds").asLong()).isEqualTo(7200);
        assertThat(answer.at("/status/expirationTimestamp").asText())
                .isEqualTo("2026-11-23T03:02:03Z");
        assertThat(warnings)
                .containsExactly("requested expiration of 7201 seconds shortened to 7200 seconds");
    }

    private static String bound(String apiVersion, String kind, String name) {
        return "{'spec':{'boundObjectRef':{'apiVersion':'%s','kind':'%s','name':'%s'}}}"
                .formatted(apiVersion, kind, name);
    }

    private ObjectNode request(String body) {
        return requests.perform(
                RequestContext.GATEWAY, name("default", "robot"), tree(body), WriteOptions.DEFAULT);
    }

    private String uid() {
        return resource("", "serviceaccounts").get(name("default", "robot"), "").meta().uid();
    }

    private static TokenKeys keys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(256);
            KeyPair pair = generator.generateKeyPair();
            return new TokenKeys(pair.getPrivate(), List.of(pair.getPublic()));
        } catch (GeneralSecurityException broken) {
            throw new AssertionError(broken);
        }
    }
}
