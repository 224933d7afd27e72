package io.leme.gateway.authz.config;

import static io.leme.machinery.pki.ProviderServer.yaml;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.authz.PrivilegedGroupAuthorizer;
import io.leme.gateway.authz.Selectors;
import io.leme.gateway.configfile.ConfigFileException;
import io.leme.machinery.meta.User;
import io.leme.machinery.pki.ProviderServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A webhook before roles that allow everything to the group `staff`.
class AuthorizationFileTest {
    private static final String FILE =
            """
            apiVersion: apiserver.config.k8s.io/v1
            kind: AuthorizationConfiguration
            authorizers:
            - type: Webhook
              name: guard
              webhook:
                timeout: 20s
                subjectAccessReviewVersion: v1
                matchConditionSubjectAccessReviewVersion: v1
                failurePolicy: Deny
                connectionInfo: {type: KubeConfigFile, kubeConfigFile: $FILE}
                matchConditions:
                - expression: request.resourceAttributes.namespace != 'free'
                - expression: has(request.resourceAttributes)
            - {type: RBAC, name: rbac}
            """;
    private static final User STAFF = new User("jo", "", List.of("staff"));
    private static final User GUEST = new User("al", "", List.of());
    private static final Action PATH = new Action.OnPath("get", "/version");
    private static final Action PODS =
            new Action.OnResource(
                    "list", "", "pods", "", "a", "", "v1", new Selectors.OfText("f!=1", "l=x,m>1"));

    private Instant now = Instant.EPOCH;

    @AutoClose private static ProviderServer server;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        server = new ProviderServer(folder);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    {allowed: true} | Deny | Allowed | Allowed
                    {allowed: false} | Deny | Allowed | NoOpinion
                    {denied: true} | NoOpinion | Denied | Denied
                    {allowed: true, denied: true} | NoOpinion | Failed | Failed
                    {denied: 'true'} | Deny | Failed | Failed
                    403 | Deny | Failed | Failed
                    403 | NoOpinion | Allowed | Failed
                    """)
    void theFirstOpinionDecides(String answer, String policy, String staff, String guest)
            throws IOException {
        server.answer(_ -> answer);
        Authorizer file = open(FILE.replace("Deny", policy));

        assertThat(Stream.of(STAFF, GUEST, User.GATEWAY))
                .map(user -> file.decide(user, PODS).getClass().getSimpleName())
                .containsExactly(staff, guest, "Allowed");
    }

    @ParameterizedTest
    @CsvSource({"v1,groups", "v1beta1,group"})
    void theReviewHasTheAttributesOfTheAction(String version, String groups) throws IOException {
        server.answer(_ -> "{}");
        open(FILE.replace(
                        "subjectAccessReviewVersion: v1", "subjectAccessReviewVersion: " + version))
                .decide(STAFF, PODS);

        String expected =
                """
                apiVersion: authorization.k8s.io/%s
                kind: SubjectAccessReview
                metadata: {}
                spec:
                  user: jo
                  %s: [staff]
                  resourceAttributes: {namespace: a, verb: list, version: v1, resource: pods,
                    fieldSelector: {requirements: [{key: f, operator: NotIn, values: ['1']}]},
                    labelSelector: {requirements: [{key: l, operator: In, values: [x]}]}}
                """
                        .formatted(version, groups);
        assertThat(server.calls().getFirst().review()).isEqualTo(yaml(expected));
    }

    @Test
    void aFalseConditionSkipsTheWebhookAndOutweighsErrors() throws IOException {
        server.answer(_ -> "{denied: true}");
        Authorizer file = open(FILE);

        assertThat(file.decide(STAFF, new Action.OnResource("get", "", "pods", "", "free", "")))
                .isInstanceOf(Decision.Allowed.class);
        assertThat(file.decide(STAFF, PATH)).isInstanceOf(Decision.Allowed.class);
        assertThat(
                        open(FILE.replace("has(request.resourceAttributes)", "request.uid == ''"))
                                .decide(STAFF, PATH))
                .isInstanceOf(Decision.Failed.class);
        assertThat(server.calls()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    {allowed: true} | `` | 299 | 1
                    {allowed: true} | `` | 300 | 2
                    {denied: true} | `` | 30 | 2
                    {} | unauthorizedTTL: 1m | 59 | 1
                    {allowed: true} | cacheAuthorizedRequests: false | 0 | 2
                    403 | `` | 0 | 2
                    """)
    void answersAreCachedForTheirTime(String answer, String field, int seconds, int calls)
            throws IOException {
        server.answer(_ -> answer);
        Authorizer file = open(FILE.replace("20s", "20s\n    " + field));
        file.decide(GUEST, PODS);
        now = now.plusSeconds(seconds);
        file.decide(GUEST, PODS);

        assertThat(server.calls()).hasSize(calls);
    }

    @Test
    void aTemporaryFailureIsRetried() throws IOException {
        server.answer(_ -> server.calls().size() == 1 ? "500" : "{allowed: true}");

        assertThat(open(FILE).decide(GUEST, PODS)).isInstanceOf(Decision.Allowed.class);
    }

    @Test
    void aSilentWebhookTimesOut(@TempDir Path folder) throws Exception {
        var answer = new CompletableFuture<String>();
        try (var silent = new ProviderServer(folder)) {
            silent.answer(_ -> answer.join());
            String text =
                    FILE.replace("20s", "100ms").replace("$FILE", silent.kubeconfig("").toString());

            assertThat(open(text).decide(STAFF, PODS).reason()).endsWith("deadline exceeded");
        } finally {
            answer.complete("{}");
        }
    }

    @Test
    void webhooksAloneComeAndGo() throws IOException {
        server.answer(_ -> "{denied: true}");
        AuthorizationFile file = open(FILE);
        String head = FILE.substring(0, FILE.indexOf("- type"));

        server.write("authz.yaml", head + "- {type: AlwaysAllow, name: all}");
        file.reload();
        assertThat(file.decide(STAFF, PODS)).isInstanceOf(Decision.Denied.class);

        server.write("authz.yaml", head + "- {type: RBAC, name: rbac}");
        file.reload();
        assertThat(file.decide(STAFF, PODS)).isInstanceOf(Decision.Allowed.class);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    RBAC | ABAC | authorizers[1].type: Unsupported value
                    rbac | guard | authorizers[1].name: Duplicate
                    type: Webhook | type: Node | may only be specified when type=Webhook
                    rbac | Roles | authorizers[1].name: Invalid
                    type: RBAC | type: Webhook | authorizers[1].webhook.timeout
                    20s | 0s | must be > 0s
                    20s | -1s | must be a duration > 0s
                    subjectAccessReviewVersion: v1 | subjectAccessReviewVersion: v2 | Unsupported
                    AccessReviewVersion: v1 | AccessReviewVersion: v1beta1 | Unsupported
                    KubeConfigFile | InClusterConfig | connectionInfo.type: Unsupported
                    has(request.resourceAttributes) | ' ' | matchConditions[1].expression
                    has(request.resourceAttributes) | request.user | must evaluate to bool
                    20s | 31s | <= 30s
                    Deny | '' | failurePolicy: Required
                    $FILE | relative | must be an absolute path
                    $FILE | $FILE.gone | does not exist
                    .namespace | .space | compilation failed
                    """)
    void mistakesAreNamed(String right, String wrong, String error) {
        assertThatThrownBy(() -> open(FILE.replace(right, wrong)))
                .isInstanceOf(ConfigFileException.class)
                .hasMessageContaining(error);
    }

    private AuthorizationFile open(String text) throws IOException {
        Authorizer roles = new PrivilegedGroupAuthorizer("staff", "");
        return new AuthorizationFile(
                server.write("authz.yaml", text.replace("$FILE", server.kubeconfig("").toString())),
                new AuthorizerChain.Watching(roles, roles),
                () -> Instant.EPOCH.until(now).toNanos(),
                Optional.empty());
    }
}
