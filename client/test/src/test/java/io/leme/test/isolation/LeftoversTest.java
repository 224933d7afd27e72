package io.leme.test.isolation;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.leme.test.BuiltLeme;
import io.leme.test.EnableLeme;
import io.leme.test.fault.JupiterRun;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What a test finds of the objects that others have created.
@Tag("process")
class LeftoversTest {
    private static final String DELETE_SHARED = "leme.deleteSharedObjects";
    private static final String HELD = "labels: {left: over}, finalizers: [example.org/clean]";
    private static final String BOATS = "/apis/fleet.example/v1/boats";
    private static final String MAPS = "/api/v1/configmaps";
    private static final String ROLES = "/apis/rbac.authorization.k8s.io/v1/clusterroles";
    private static final String ROLE = "rbac.authorization.k8s.io/v1, kind: ClusterRole";
    private static final String MAP = "v1, kind: ConfigMap";
    private static final String DOCKS =
            """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: docks.port.example}
            spec:
              group: port.example
              names: {kind: Dock, plural: docks}
              scope: Cluster
              versions:
              - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
            """;
    private static final String DEAD_WEBHOOK =
            """
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingWebhookConfiguration
            metadata: {name: dead}
            webhooks:
            - name: dead.fleet.example
              sideEffects: None
              admissionReviewVersions: [v1]
              clientConfig: {service: {namespace: default, name: absent}}
              rules:
              - {apiGroups: [""], apiVersions: [v1], operations: [DELETE], resources: [configmaps]}
            """;

    @BeforeAll
    static void install() {
        BuiltLeme.install();
    }

    @AfterEach
    void restoreDefault() {
        System.clearProperty(DELETE_SHARED);
    }

    @Test
    void byDefaultOnlySharedObjectsWithFinalizersAreDeleted() {
        JupiterRun.assertPassInTurn(InstallsOnce.class, FindsNothing.class);
    }

    @Test
    void noObjectOutlivesItsTestByAFinalizer() {
        System.setProperty(DELETE_SHARED, "true");
        JupiterRun.assertPassInTurn(Finalizers.class, FindsNothing.class);
    }

    @Test
    void aWebhookThatEndedWithItsTestKeepsNothing() {
        System.setProperty(DELETE_SHARED, "true");
        String printed =
                JupiterRun.printedBy(() ->
                        JupiterRun.assertPassInTurn(WebhookOfATest.class, FindsNothing.class));

        assertThat(printed).doesNotContain("outlives");
    }

    @Test
    void whatTheWebhookOfAClassKeepsIsNamedAndGoesWithTheClass() {
        System.setProperty(DELETE_SHARED, "true");
        String printed =
                JupiterRun.printedBy(() ->
                        JupiterRun.assertPassInTurn(WebhookOfAClass.class, FindsNothing.class));

        assertThat(printed).contains("an object outlives its test", "/configmaps/kept");
    }

    @Test
    void objectsOfAClassStayUntilItEnds() {
        JupiterRun.assertPassInTurn(Installing.class, FindsNothing.class);
    }

    @Test
    void aServiceInTheNamespaceOfAClassKeepsItsAddress() {
        System.setProperty(DELETE_SHARED, "true");
        JupiterRun.assertPassInTurn(SharedService.class);
    }

    @Test
    void objectsThatMayBelongToAnotherRunningTestStayUntilThatEnds() {
        JupiterRun.assertPassInTurn(Overlapping.class, FindsNothing.class);
    }

    @Test
    void aDeletedDefinitionIsBackForTheNextClass() {
        JupiterRun.assertPassInTurn(DeletesBoats.class, DeletesBoats.class);
    }

    private static HasMetadata create(KubernetesClient client, String type, String name) {
        String object =
                "---\n{apiVersion: %s, metadata: {name: %s, %s}}".formatted(type, name, HELD);
        return client.resource(object).create();
    }

    private static void assertNothingLeft(KubernetesClient client, String... collections) {
        for (String collection : collections) {
            assertThat(client.raw(collection + "?labelSelector=left")).contains("\"items\":[]");
        }
    }

    private static void createUndeletable(KubernetesClient client) {
        client.getConfiguration().setRequestRetryBackoffLimit(0);
        HasMetadata kept = create(client, MAP, "kept");
        assertEventually(() ->
                assertThatThrownBy(client.resource(kept).dryRun()::delete)
                        .hasMessageContaining("dead.fleet.example"));
    }

    @EnableLeme
    static class FindsNothing {
        @Test
        void run(KubernetesClient client) {
            assertNothingLeft(client, MAPS, ROLES);
            assertThat(client.rbac().clusterRoles().withName("view").get())
                    .as("the server's own")
                    .isNotNull();
        }
    }

    @EnableLeme(crds = "src/test/crds")
    static class Finalizers {
        @RepeatedTest(2)
        void run(KubernetesClient client) {
            assertNothingLeft(client, MAPS, BOATS, ROLES, "/api/v1/pods", "/api/v1/namespaces");

            create(client, "v1, kind: Namespace", "shop");
            for (String namespace : List.of(client.getNamespace(), "default", "shop")) {
                create(client, MAP, "a, namespace: " + namespace);
                create(client, "fleet.example/v1, kind: Boat", "a, namespace: " + namespace);
            }
            client.resource(create(client, MAP, "terminating")).delete();
            create(
                    client,
                    "v1, kind: Pod, spec: {nodeName: a, containers: [{name: a, image: a}]}",
                    "a");
            create(client, ROLE, "'shop:read all'");
            client.resource(DOCKS).create();
            assertEventually(
                    () -> assertThat(client.raw("/apis/port.example/v1")).contains("docks"));
            create(client, "port.example/v1, kind: Dock", "a");
        }
    }

    @EnableLeme
    static class InstallsOnce {
        @RepeatedTest(2)
        void run(KubernetesClient client, RepetitionInfo repetition) {
            var namespace =
                    client.resource(
                            "---\n{apiVersion: v1, kind: Namespace, metadata: {name: once}}");
            if (repetition.getCurrentRepetition() == 1) {
                namespace.create();
                create(client, MAP, "a, namespace: once");
                create(client, ROLE, "held");
            } else {
                assertNothingLeft(client, MAPS, ROLES);
                assertThat(namespace.get().isMarkedForDeletion()).isFalse();
            }
        }
    }

    @EnableLeme
    static class WebhookOfATest {
        @Test
        void run(KubernetesClient client) {
            client.resource(DEAD_WEBHOOK).create();
            createUndeletable(client);
        }
    }

    @EnableLeme
    static class WebhookOfAClass {
        @BeforeAll
        static void install(KubernetesClient client) {
            client.resource(DEAD_WEBHOOK).create();
        }

        @Test
        void run(KubernetesClient client) {
            createUndeletable(client);
        }
    }

    @EnableLeme
    static class Installing {
        @BeforeAll
        static void install(KubernetesClient client) {
            create(client, ROLE, "installed");
        }

        @RepeatedTest(2)
        void changesIt(KubernetesClient client) {
            client.rbac()
                    .clusterRoles()
                    .withName("installed")
                    .accept(role ->
                            role.getMetadata().getLabels().put("by", client.getNamespace()));
        }
    }

    @EnableLeme
    static class SharedService {
        static KubernetesClient client;

        @Test
        void run() {
            create(client, "v1, kind: Service, spec: {ports: [{port: 80}]}", "a");
        }

        @AfterAll
        static void hasItsAddress() {
            String address = client.services().withName("a").get().getSpec().getClusterIP();
            assertThat(client.raw("/apis/networking.k8s.io/v1/ipaddresses/" + address)).isNotNull();
        }
    }

    @EnableLeme
    static class Overlapping {
        @Test
        void run(KubernetesClient client) {
            JupiterRun.assertPassInTurn(Installing.class);

            assertThat(client.rbac().clusterRoles().withName("installed").get()).isNotNull();
        }
    }

    @EnableLeme(crds = "src/test/crds")
    static class DeletesBoats {
        @Test
        void run(KubernetesClient client) {
            create(client, "fleet.example/v1, kind: Boat", "a");
            var definitions = client.apiextensions().v1().customResourceDefinitions();

            assertThat(definitions.withName("boats.fleet.example").delete()).hasSize(1);
        }
    }
}
