package io.leme.launcher.cli;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.lifecycle.Closer;
import io.leme.launcher.process.RawClient;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A chart with a webhook, a conversion and an aggregated API behind one Service, in a whole
/// cluster.
@Tag("server")
class ChartWebhooksTest {
    private static final String SERVICE = "/api/v1/namespaces/default/services/operator";
    private static final String DEPLOYMENT =
            "/apis/apps/v1/namespaces/default/deployments/operator";
    private static final String EVENTS = "/api/v1/events?fieldSelector=reason=SimulatedService";
    private static final String PODS = "/api/v1/namespaces/default/pods";
    private static final String BOAT = "/apis/boats.example/%s/namespaces/default/boats/%s";
    private static final String NEW_BOAT = "apiVersion: boats.example/v1\nkind: Boat";
    private static final String CLIENT =
            "{caBundle: Cg==, service: {namespace: default, name: operator}}";
    private static final String ANY_FIELDS =
            "{openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}";
    private static final String[] EDITOR = {"Impersonate-User", "editor"};

    @AutoClose private final Closer closer = new Closer();
    private RawClient client;

    @Test
    void theSimulationAnswersUntilAnAdministratorNamesAProgram(@TempDir Path folder)
            throws Exception {
        var operator = closer.add(new LocalOperator(folder.resolve("operator")));
        client = closer.add(new InProcessCluster(folder.resolve("data"), "--nodes=1")).client();
        installWorkload();
        installCallers();
        addEditor();
        assertSimulated();

        for (String path :
                List.of(SERVICE, SERVICE + "/status", DEPLOYMENT, DEPLOYMENT + "/status")) {
            assertThat(patch(path, ports("443=" + operator.port()), EDITOR).body())
                    .contains("only an administrator");
        }
        assertThat(
                        patch(
                                        DEPLOYMENT,
                                        "{\"spec\": {\"template\": " + ports("web=1") + "}}",
                                        EDITOR)
                                .body())
                .contains("a pod template may not");
        assertThat(patch(SERVICE, ports("443=" + operator.port())).statusCode()).isEqualTo(200);
        assertAnsweredByOperator();

        patch(SERVICE, "{\"metadata\": {\"annotations\": null}}", EDITOR);
        assertThat(createBoat("second").statusCode()).isEqualTo(201);

        patch(DEPLOYMENT, ports("web=" + operator.port()));
        patch(
                DEPLOYMENT,
                "{\"spec\": {\"template\": {\"metadata\": {\"labels\": {\"new\": \"pod\"}}}}}",
                EDITOR);
        assertEventually(() ->
                assertThat(get(PODS + "?labelSelector=!new").body()).contains("\"items\":[]"));
        assertAnsweredByOperator();
    }

    private void assertSimulated() throws Exception {
        assertEventually(() ->
                assertThat(
                                warnings(
                                        apply(
                                                BOAT.formatted("v1", "probe") + "?dryRun=All&",
                                                NEW_BOAT)))
                        .contains("admits without a check"));
        assertThat(createBoat("first").statusCode()).isEqualTo(201);
        HttpResponse<String> converted = get(BOAT.formatted("v2", "first"));
        assertThat(converted.body()).contains("\"apiVersion\":\"boats.example/v2\"");
        assertThat(warnings(converted)).contains("conversion changes only the apiVersion");
        assertEventually(() ->
                assertThat(get(EVENTS).body())
                        .contains("admits without a check", "conversion changes only"));
    }

    private void assertAnsweredByOperator() throws Exception {
        assertThat(createBoat("denied").body()).contains("denied the request: by the operator");
        assertThat(get(BOAT.formatted("v2", "first")).body()).contains("convertedBy");
        assertEventually(() ->
                assertThat(
                                get("/api/v1/namespaces/default/services/https:operator:443/proxy/")
                                        .body())
                        .contains("servedBy"));
        assertEventually(() ->
                assertThat(get("/apis/metrics.boats.example/v1").body()).contains("servedBy"));
    }

    private void installWorkload() throws Exception {
        install(
                DEPLOYMENT,
                """
                apiVersion: apps/v1
                kind: Deployment
                spec:
                  selector: {matchLabels: {app: operator}}
                  template:
                    metadata: {labels: {app: operator}}
                    spec:
                      containers: [{name: a, image: a, ports: [{name: web, containerPort: 9443}]}]
                """);
        install(
                SERVICE,
                """
                apiVersion: v1
                kind: Service
                spec: {selector: {app: operator}, ports: [{port: 443, targetPort: web}]}
                """);
    }

    private void installCallers() throws Exception {
        install(
                "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/boats.boats.example",
                """
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                spec:
                  group: boats.example
                  scope: Namespaced
                  names: {plural: boats, kind: Boat}
                  conversion:
                    strategy: Webhook
                    webhook: {conversionReviewVersions: [v1], clientConfig: %s}
                  versions:
                  - {name: v1, served: true, storage: true, schema: %2$s}
                  - {name: v2, served: true, storage: false, schema: %2$s}
                """
                        .formatted(CLIENT, ANY_FIELDS));
        install(
                "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations/boats",
                """
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingWebhookConfiguration
                webhooks:
                - name: check.boats.example
                  sideEffects: None
                  admissionReviewVersions: [v1]
                  clientConfig: %s
                  rules:
                  - apiGroups: [boats.example]
                    apiVersions: [v1]
                    operations: [CREATE]
                    resources: [boats]
                """
                        .formatted(CLIENT));
        install(
                "/apis/apiregistration.k8s.io/v1/apiservices/v1.metrics.boats.example",
                """
                apiVersion: apiregistration.k8s.io/v1
                kind: APIService
                spec:
                  group: metrics.boats.example
                  version: v1
                  groupPriorityMinimum: 1
                  versionPriority: 1
                  caBundle: Cg==
                  service: {namespace: default, name: operator}
                """);
    }

    /// The editor may do everything, but only in one namespace.
    private void addEditor() throws Exception {
        install(
                "/apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings/editor",
                """
                apiVersion: rbac.authorization.k8s.io/v1
                kind: RoleBinding
                roleRef: {kind: ClusterRole, name: cluster-admin}
                subjects: [{kind: User, name: editor}]
                """);
        assertEventually(
                () -> assertThat(patch(SERVICE, "{}", EDITOR).statusCode()).isEqualTo(200));
    }

    private void install(String path, String yaml) throws Exception {
        HttpResponse<String> response = apply(path + "?", yaml);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
    }

    private HttpResponse<String> createBoat(String name) throws Exception {
        return apply(BOAT.formatted("v1", name) + "?", NEW_BOAT);
    }

    /// @param target ends where a parameter can follow
    private HttpResponse<String> apply(String target, String yaml) throws Exception {
        String name = target.replaceFirst(".*/([^/?]+)\\?.*", "$1");
        return client.send(
                "PATCH",
                target + "fieldManager=test",
                yaml + "\nmetadata: {name: " + name + "}",
                "Content-Type",
                "application/apply-patch+yaml");
    }

    private HttpResponse<String> patch(String path, String json, String... headers)
            throws Exception {
        return client.sendJson("PATCH", path, json, headers);
    }

    private HttpResponse<String> get(String path) throws Exception {
        return client.send("GET", path, "", "Accept", "application/json");
    }

    private static String ports(String value) {
        return "{\"metadata\": {\"annotations\": {\"simulation.leme.io/local-ports\": \""
                + value
                + "\"}}}";
    }

    private static String warnings(HttpResponse<String> response) {
        return String.join("\n", response.headers().allValues("warning"));
    }
}
