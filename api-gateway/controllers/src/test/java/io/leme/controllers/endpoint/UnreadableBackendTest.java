package io.leme.controllers.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.controllers.ClusterFixture;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnreadableBackendTest extends ClusterFixture {
    @Test
    void anUnreadablePodIsNotWithdrawnAndHoldsUpNoOtherService() {
        createServices();
        create(
                ApiKind.ENDPOINTS,
                """
                metadata: {name: db}
                subsets: [{addresses: [{ip: 10.1.0.1, targetRef: {name: db}}], ports: [{port: 80}]}]
                """);
        damage(ApiKind.POD, "db");
        run(EndpointsController::register);

        assertThat(list(ApiKind.ENDPOINTS))
                .flatMap(UnreadableBackendTest::targets)
                .containsExactly("db", "web");
    }

    @Test
    void thePodsOfAnUnreadableNodeAreListed() {
        createServices();
        create(ApiKind.NODE, "metadata: {name: a}");
        damage(ApiKind.NODE, "a");
        run(EndpointSliceController::register);

        assertThat(list(ApiKind.ENDPOINT_SLICE))
                .flatMap(UnreadableBackendTest::targets)
                .containsExactly("db", "web");
    }

    private void createServices() {
        for (String name : List.of("db", "web")) {
            create(
                    ApiKind.SERVICE,
                    "{metadata: {name: %s}, spec: {selector: {app: %s}, ports: [{port: 80}]}}"
                            .formatted(name, name));
            create(
                    ApiKind.POD,
                    """
                    metadata: {name: %s, labels: {app: %s}}
                    spec: {nodeName: a, containers: [{name: c, image: i}]}
                    """
                            .formatted(name, name));
            patchStatus(ApiKind.POD, name, "{podIP: 10.1.0.1, podIPs: [{ip: 10.1.0.1}]}");
        }
    }

    private static List<String> targets(KubeObject published) {
        return published.tree().findValues("targetRef").stream()
                .map(target -> target.path("name").asText())
                .toList();
    }
}
