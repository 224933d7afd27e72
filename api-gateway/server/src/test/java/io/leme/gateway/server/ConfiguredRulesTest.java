package io.leme.gateway.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.admission.webhook.ValidatingWebhooks;
import io.leme.gateway.config.BuiltInPlugin;
import io.leme.gateway.configfile.ConfigFileException;
import io.leme.machinery.meta.release.Features;
import io.leme.machinery.meta.release.KubernetesRelease;
import io.leme.machinery.pki.ProviderServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Webhooks and policies from files, and what releases differ in. The answers are those of
/// kube-apiserver 1.37.
class ConfiguredRulesTest extends ConfiguredAdmissionFixture {
    private static final String HEAD = "apiVersion: admissionregistration.k8s.io/v1\n";
    private static final String POLICY =
            HEAD
                    + """
                    kind: ValidatingAdmissionPolicy
                    metadata: {name: p.static.k8s.io}
                    spec:
                      matchConstraints:
                        resourceRules: [{apiGroups: ['*'], apiVersions: [v1],
                          operations: [CREATE], resources: ['*']}]
                      validations: [{expression: 'true'}, {expression: 1 > 2}]
                      auditAnnotations: [{key: k, valueExpression: string(request.name)}]
                    """;

    private void startWithPolicy(String policy, String actions) throws IOException {
        Path manifests = Files.createDirectories(folder.resolve("manifests"));
        Files.writeString(
                manifests.resolve("p.yaml"),
                policy
                        + "---\n"
                        + HEAD
                        + """
                        kind: ValidatingAdmissionPolicyBinding
                        metadata: {name: b.static.k8s.io}
                        spec: {policyName: p.static.k8s.io, validationActions: [%s]}
                        """
                                .formatted(actions));
        start(
                BuiltInPlugin.VALIDATING_POLICY,
                "%s, kind: ValidatingAdmissionPolicyConfiguration, staticManifestsDir: '%s'"
                        .formatted(CONFIG, manifests));
    }

    @Test
    void aPolicyFromAFileIsAlsoAboutPolicies() throws IOException {
        startWithPolicy(POLICY, "Deny");

        assertThatThrownBy(() ->
                        send(
                                "anna",
                                "validatingadmissionpolicybindings",
                                "",
                                "metadata: {name: b}, spec: {policyName: p,"
                                        + " validationActions: [Deny]}"))
                .hasMessageEndingWith(
                        "with binding 'b.static.k8s.io' denied request: failed expression: 1 > 2");
    }

    @Test
    void violationsAndAnnotationsOfPoliciesAreAudited() throws IOException {
        startWithPolicy(POLICY, "Audit");

        send("anna", "secrets", "default", "metadata: {name: s}");

        assertThat(annotations)
                .isEqualTo(
                        Map.of(
                                "p.static.k8s.io/k",
                                "s",
                                "validation.policy.admission.k8s.io/validation_failure",
                                """
                                [{"message":"failed expression: 1 \\u003e 2",\
                                "policy":"p.static.k8s.io",\
                                "binding":"b.static.k8s.io","expressionIndex":1,\
                                "validationActions":["Audit"]}]\
                                """));
    }

    @Test
    void aManifestIsValidatedLikeAnObjectOfTheApi() {
        assertThatThrownBy(() -> startWithPolicy(POLICY.replace("1 > 2", "1 >"), "Deny"))
                .isInstanceOf(ConfigFileException.class)
                .hasMessageContainingAll("p.yaml: line 3", "spec.validations[1].expression");
        assertThatThrownBy(() ->
                        startWithPolicy(POLICY.replace("validations:", "validation:"), "Deny"))
                .isInstanceOf(ConfigFileException.class)
                .hasMessageContaining("spec.validation");
        assertThatThrownBy(() -> startWithPolicy(POLICY, "Block"))
                .isInstanceOf(ConfigFileException.class)
                .hasMessageContainingAll(
                        "p.yaml: line 13",
                        "\"b.static.k8s.io\" is invalid: spec.validationActions[0]");
    }

    @Test
    void namesOfManifestsAreReservedFrom137On() throws IOException {
        Runnable create =
                () ->
                        send(
                                "anna",
                                "validatingwebhookconfigurations",
                                "",
                                "metadata: {name: a.static.k8s.io}");
        start(BuiltInPlugin.LIMIT_RANGER, "");
        assertThatThrownBy(create::run).hasMessageContaining("is invalid: metadata.name");

        features = Features.of(KubernetesRelease.V1_36);
        start(BuiltInPlugin.LIMIT_RANGER, "");
        create.run();
        assertThat(warnings)
                .singleElement()
                .asString()
                .startsWith("metadata.name: names ending with \".static.k8s.io\" are reserved");
    }

    @Test
    void webhooksSeeNoReviewsFrom137On() throws IOException {
        assertThat(start(BuiltInPlugin.LIMIT_RANGER, "").reviews().plugins()).isEmpty();
        send(
                "anna",
                "validatingwebhookconfigurations",
                "",
                """
                metadata: {name: v}, webhooks: [{name: a.b.c, sideEffects: None,
                  admissionReviewVersions: [v1], clientConfig: {service: {namespace: a, name: b}},
                  rules: [{apiGroups: [authentication.k8s.io], apiVersions: [v1],
                    operations: [CREATE], resources: [tokenreviews]}]}]
                """);
        assertThat(warnings)
                .containsExactly(
                        "webhooks[0].rules[0]: tokenreviews.authentication.k8s.io is excluded from"
                                + " admission webhooks; this rule will have no effect");

        features = Features.of(KubernetesRelease.V1_36);
        assertThat(start(BuiltInPlugin.LIMIT_RANGER, "").reviews().plugins())
                .hasAtLeastOneElementOfType(ValidatingWebhooks.class);
    }

    @Test
    void aWebhookGetsTheCredentialsOfItsHost() throws Exception {
        try (var server = new ProviderServer(folder)) {
            String authority =
                    Base64.getEncoder()
                            .encodeToString(Files.readAllBytes(folder.resolve("provider/ca.crt")));
            Path manifests = Files.createDirectory(folder.resolve("manifests"));
            server.write(
                    "manifests/a.yml",
                    HEAD
                            + """
                            kind: ValidatingWebhookConfiguration
                            metadata: {name: a.static.k8s.io}
                            webhooks:
                            - {name: a.b.c, sideEffects: None,
                               admissionReviewVersions: [v1], failurePolicy: Ignore,
                               clientConfig: {url: $URL/review, caBundle: '%s'},
                               rules: [{apiGroups: [''], apiVersions: [v1],
                                 operations: [CREATE], resources: [pods]}]}
                            """
                                    .formatted(authority));
            Path users =
                    server.write(
                            "users.yaml",
                            """
                            users:
                            - {name: 127.0.0.1, user: {token: only-for-443}}
                            - {name: '*', user: {token: any,
                                client-certificate: provider/peer.crt, client-key-data: $KEY}}
                            """);
            start(
                    BuiltInPlugin.VALIDATING_WEBHOOK,
                    ("%s, kind: WebhookAdmissionConfiguration, kubeConfigFile: '%s',"
                                    + " staticManifestsDir: '%s'")
                            .formatted(CONFIG, users, manifests));

            pod("anna", "default", "");

            assertThat(server.calls())
                    .map(call -> call.authorization() + " " + call.certified())
                    .containsExactly("Bearer any true");
            assertThat(annotations)
                    .containsOnlyKeys(
                            "failed-open.validating.webhook.admission.k8s.io/round_0_index_0");
            assertThat(
                            metric(
                                    "apiserver_admission_webhook_fail_open_count",
                                    "name=a.b.c",
                                    "type=validating"))
                    .isEqualTo(1);
        }
    }
}
