package io.leme.gateway.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.admission.plugin.ResourceQuotaAdmission;
import io.leme.gateway.config.BuiltInPlugin;
import io.leme.machinery.meta.release.Features;
import io.leme.machinery.meta.release.KubernetesRelease;
import io.leme.machinery.pki.ProviderServer;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Plugins with a configuration file. The answers are those of kube-apiserver 1.37.
class ConfiguredPluginsTest extends ConfiguredAdmissionFixture {
    private static final String LABEL = "pod-security.kubernetes.io/";
    private static final String ON_HOST = "hostPID: true";
    private static final String POD_SECURITY =
            """
            apiVersion: pod-security.admission.config.k8s.io/v1, kind: PodSecurityConfiguration,
            defaults: {enforce: baseline, audit: baseline, audit-version: v1.30},
            exemptions: {usernames: [bob], namespaces: [free], runtimeClasses: [kata]}
            """;

    @Test
    void theDefaultStandardHoldsWhereNoLabelNamesAnother() throws IOException {
        start(BuiltInPlugin.POD_SECURITY, POD_SECURITY);
        namespace("open", "labels: {" + LABEL + "enforce: privileged}");

        assertRefused(
                403,
                "pods \"p0\" is forbidden: violates PodSecurity \"baseline:latest\":"
                        + " host namespaces (hostPID=true)",
                () -> pod("anna", "default", ON_HOST));
        assertThat(annotations).containsEntry(LABEL + "enforce-policy", "baseline:latest");

        pod("anna", "open", ON_HOST);
        assertThat(annotations)
                .isEqualTo(
                        Map.of(
                                LABEL + "enforce-policy",
                                "privileged:latest",
                                LABEL + "audit-violations",
                                "would violate PodSecurity \"baseline:v1.30\": host"
                                        + " namespaces (hostPID=true)"));
        assertThat(
                        metric(
                                "pod_security_evaluations_total",
                                "decision=deny",
                                "mode=enforce",
                                "policy_level=baseline"))
                .isEqualTo(1);
        assertThat(
                        metric(
                                "pod_security_evaluations_total",
                                "decision=deny",
                                "mode=audit",
                                "policy_version=v1.30"))
                .isEqualTo(2);
    }

    @Test
    void usersNamespacesAndRuntimeClassesAreExempt() throws IOException {
        start(BuiltInPlugin.POD_SECURITY, POD_SECURITY);
        namespace("free", "labels: {" + LABEL + "enforce: restricted}");
        assertThat(warnings)
                .containsExactly(
                        "namespace \"free\" is exempt from Pod Security, and the policy"
                                + " (enforce=restricted:latest) will be ignored");

        pod("anna", "free", ON_HOST);
        assertThat(annotations).isEqualTo(Map.of(LABEL + "exempt", "namespace"));
        pod("bob", "default", ON_HOST);
        assertThat(annotations).isEqualTo(Map.of(LABEL + "exempt", "user"));
        pod("anna", "default", ON_HOST + ", runtimeClassName: kata");
        assertThat(annotations).isEqualTo(Map.of(LABEL + "exempt", "runtimeClass"));
        assertThat(metric("pod_security_exemptions_total", "resource=pod")).isEqualTo(3);
        assertThatThrownBy(() -> pod("bobby", "default", ON_HOST + ", runtimeClassName: runc"))
                .hasMessageContaining("violates PodSecurity");
    }

    @Test
    void theLatestStandardIsThatOfTheServedRelease() throws IOException {
        String sysctl =
                "securityContext: {sysctls: [{name: net.ipv4.tcp_notsent_lowat, value: a}]}";
        start(BuiltInPlugin.POD_SECURITY, POD_SECURITY);
        pod("anna", "default", sysctl);

        features = Features.of(KubernetesRelease.V1_36);
        start(BuiltInPlugin.POD_SECURITY, POD_SECURITY);
        assertThatThrownBy(() -> pod("anna", "default", sysctl))
                .hasMessageContaining("\"baseline:latest\": forbidden sysctls");
    }

    @Test
    void theClusterHasANodeSelectorAndLimitsThoseOfANamespace() throws IOException {
        start(
                BuiltInPlugin.POD_NODE_SELECTOR,
                "podNodeSelectorPluginConfig: {clusterDefaultNodeSelector: a=1, few: 'a=1,b=2'}");
        namespace("few", "");
        namespace("own", "annotations: {scheduler.alpha.kubernetes.io/node-selector: ''}");

        assertThat(pod("anna", "few", "nodeSelector: {b: '2'}").at("/spec/nodeSelector"))
                .isEqualTo(tree("{'a':'1','b':'2'}"));
        assertThat(pod("anna", "own", "").at("/spec/nodeSelector")).isEmpty();
        assertThatThrownBy(() -> pod("anna", "few", "nodeSelector: {b: '3'}"))
                .hasMessageContaining("conflict with its namespace whitelist");
        assertThatThrownBy(() -> pod("anna", "default", "nodeSelector: {a: '2'}"))
                .hasMessageContaining("conflicts with its namespace node label selector");
    }

    @Test
    void theClusterHasTolerationsUnlessANamespaceHasItsOwn() throws IOException {
        start(
                BuiltInPlugin.POD_TOLERATION_RESTRICTION,
                """
                apiVersion: podtolerationrestriction.admission.k8s.io/v1alpha1, kind: Configuration,
                default: [{key: d, operator: Exists, value: ''}],
                whitelist: [{key: d, operator: Exists}]
                """);
        namespace("own", "annotations: {scheduler.alpha.kubernetes.io/tolerationsWhitelist: ''}");
        String other = "tolerations: [{key: z, operator: Exists}]";

        assertThat(pod("anna", "default", "").at("/spec/tolerations"))
                .containsExactly(tree("{'key':'d','operator':'Exists'}"));
        assertThat(pod("anna", "own", other).at("/spec/tolerations")).hasSize(2);
        assertThatThrownBy(() -> pod("anna", "default", other))
                .hasMessageEndingWith("conflict with its cluster whitelist");
    }

    @Test
    void podsStayOnBrokenNodesAsLongAsTheFlagsSay() throws IOException {
        start(BuiltInPlugin.DEFAULT_TOLERATION_SECONDS, "");

        assertThat(pod("anna", "default", "").at("/spec/tolerations"))
                .map(each -> each.path("key").asText() + " " + each.path("tolerationSeconds"))
                .containsExactly(
                        "node.kubernetes.io/not-ready 20", "node.kubernetes.io/unreachable 40");
    }

    @Test
    void limitedResourcesNeedAQuota() throws IOException {
        start(
                BuiltInPlugin.RESOURCE_QUOTA,
                CONFIG
                        + """
                        , kind: ResourceQuotaConfiguration, limitedResources: [
                          {resource: secrets, matchContains: [count/]},
                          {resource: pods, matchScopes: [
                            {scopeName: PriorityClass, operator: In, values: [a, b]}]}]
                        """);
        Runnable secret = () -> send("anna", "secrets", "default", "metadata: {name: s}");
        Runnable important = () -> pod("anna", "default", "priorityClassName: a");
        quota("other", "pods", ", scopeSelector: {matchExpressions: [" + priority("b") + "]}");

        assertRefused(
                403,
                "secrets \"s\" is forbidden: insufficient quota to consume: count/secrets",
                secret);
        assertRefused(
                500,
                "insufficient quota to match these scopes: [{PriorityClass In [a b]}]",
                important);
        pod("anna", "default", "priorityClassName: c");

        quota("secrets", "count/secrets", "");
        quota("important", "pods", ", scopeSelector: {matchExpressions: [" + priority("a") + "]}");
        secret.run();
        important.run();
    }

    private static String priority(String name) {
        return "{scopeName: PriorityClass, operator: In, values: [" + name + "]}";
    }

    private void quota(String name, String resource, String scopes) {
        send(
                "anna",
                "resourcequotas",
                "default",
                "metadata: {name: %s}, spec: {hard: {%s: '5'}%s}"
                        .formatted(name, resource, scopes));
        var _ =
                lookup.edit(
                        ResourceQuotaAdmission.QUOTAS,
                        name("default", name),
                        quota ->
                                quota.set(
                                        "status",
                                        tree(
                                                "{'hard':{'%1$s':'5'},'used':{'%1$s':'0'}}"
                                                        .formatted(resource))));
    }

    @Test
    void aWebhookDecidesAboutImages() throws Exception {
        try (var server = new ProviderServer(folder)) {
            String policy =
                    "imagePolicy: {kubeConfigFile: '%s', denyTTL: -1, defaultAllow: "
                            .formatted(server.kubeconfig("token: t"));
            start(BuiltInPlugin.IMAGE_POLICY, policy + "false}");

            server.answer(_ -> "{reason: unsigned}");
            assertRefused(
                    403,
                    "pods \"p0\" is forbidden: image policy webhook backend denied one or more"
                            + " images: unsigned",
                    () -> pod("anna", "default", "initContainers: [{name: d, image: j}]"));
            assertThat(server.calls().getFirst().review().path("spec"))
                    .isEqualTo(
                            tree(
                                    "{'containers':[{'image':'i'},{'image':'j'}],"
                                            + "'namespace':'default'}"));

            server.answer(_ -> "404");
            assertThatThrownBy(() -> pod("anna", "default", ""))
                    .hasMessageContaining("is forbidden: the server could not find");

            server.answer(_ -> "{allowed: true, auditAnnotations: {k: v, 'no key': w}}");
            pod("anna", "default", "");
            pod("anna", "default", "");
            assertThat(server.calls()).hasSize(1);
            assertThat(annotations)
                    .isEqualTo(Map.of("imagepolicywebhook.image-policy.k8s.io/k", "v"));

            start(BuiltInPlugin.IMAGE_POLICY, policy + "true}");
            server.answer(_ -> "404");
            pod("anna", "default", "");
            assertThat(annotations)
                    .isEqualTo(
                            Map.of("imagepolicywebhook.image-policy.k8s.io/failed-open", "true"));

            Thread request = Thread.currentThread();
            server.answer(_ -> {
                request.interrupt();
                return "404";
            });
            try {
                assertThatThrownBy(() -> pod("anna", "default", ""))
                        .as("the deadline of the request is no failure of the webhook")
                        .hasMessageContaining("request did not complete");
            } finally {
                boolean _ = Thread.interrupted();
            }
            assertThat(annotations).isEmpty();
        }
    }
}
