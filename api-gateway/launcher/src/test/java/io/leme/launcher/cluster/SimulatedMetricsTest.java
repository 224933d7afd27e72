package io.leme.launcher.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.controllers.ClusterFixture;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.ResourceVersionMatch;
import io.leme.machinery.meta.selector.FieldSelector;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.simulation.config.NetworkSettings;
import io.leme.simulation.config.SimulationSettings;
import io.leme.simulation.node.SimulatedNodes;
import io.leme.simulation.node.UsageMetrics;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SimulatedMetricsTest extends ClusterFixture {
    private List<Resource> resources = List.of();

    @BeforeEach
    void startNodes() {
        run(context -> {
            resources = SimulatedMetrics.resources(new UsageMetrics(context));
            serve(resources);
            SimulatedNodes.register(
                    context,
                    new SimulationSettings(
                            2,
                            Duration.ZERO,
                            1,
                            Optional.empty(),
                            false,
                            NetworkSettings.STANDARD));
        });
    }

    private void pod(String name, String metadata) {
        create(
                ApiKind.POD,
                """
                metadata: {name: %s, %s}
                spec: {nodeName: node-1, containers: [{name: a, image: a}, {name: b, image: b}]}
                """
                        .formatted(name, metadata));
    }

    private static String ownedBy(KubeObject owner) {
        return "ownerReferences: [" + owner.reference().asController() + "]";
    }

    private KubeObject workload(ApiKind kind, String name, String metadata) {
        return create(
                kind,
                """
                metadata: {name: %s, %s}
                spec:
                  selector: {matchLabels: {a: b}}
                  template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: a}]}}
                """
                        .formatted(name, metadata));
    }

    private List<String> cpu(ApiKind kind) {
        return list(kind).stream()
                .map(each -> each.name() + "=" + UsageMetrics.total(each.tree(), "cpu"))
                .toList();
    }

    private List<String> selected(String fields, LabelSelector labels) {
        var options =
                new ListOptions(
                        labels,
                        FieldSelector.parse(fields),
                        "",
                        ResourceVersionMatch.UNSET,
                        0,
                        "",
                        Optional.empty(),
                        false,
                        Optional.empty());
        return resources.getLast().list("default", options).items().stream()
                .map(each -> each.meta().name())
                .toList();
    }

    @Test
    void podsUseWhatTheirAnnotationsSayAndNodesTheSum() {
        pod(
                "busy",
                "annotations: {simulation.leme.io/cpu: 500m, simulation.leme.io/memory.b: 1Gi}");
        pod("idle", "");
        pod("pending", "annotations: {simulation.leme.io/pulled: never}");

        assertThat(get(ApiKind.POD_METRICS, "busy").tree().path("containers").findValues("usage"))
                .containsExactly(
                        yaml("{cpu: 250m, memory: 16Mi}"), yaml("{cpu: 250m, memory: 1Gi}"));
        assertThat(cpu(ApiKind.POD_METRICS)).containsExactly("busy=500m", "idle=2m");
        assertThat(cpu(UsageMetrics.NODE_METRICS)).containsExactly("node-1=552m", "node-2=50m");
        assertThat(find(ApiKind.POD_METRICS, "pending")).isEmpty();
    }

    @Test
    void theReadyPodsOfADeploymentShareItsTotal() {
        KubeObject web =
                workload(
                        ApiKind.DEPLOYMENT,
                        "web",
                        "annotations: {simulation.leme.io/total-cpu: '1'}");
        KubeObject old = workload(ApiKind.REPLICA_SET, "old", ownedBy(web));
        pod("a", ownedBy(old));
        assertThat(cpu(ApiKind.POD_METRICS)).containsExactly("a=1");

        pod("b", ownedBy(workload(ApiKind.REPLICA_SET, "new", ownedBy(web))));
        pod("c", ownedBy(old) + ", annotations: {simulation.leme.io/ready: never}");

        assertThat(cpu(ApiKind.POD_METRICS)).containsExactly("a=500m", "b=500m", "c=2m");
    }

    @Test
    void thePodsOfAnyControllerShareTheTotalInTheirAnnotations() {
        String metadata =
                ownedBy(create(ApiKind.CONFIG_MAP, "metadata: {name: owner}"))
                        + ", annotations: {simulation.leme.io/total-cpu: 400m}";
        pod("a", metadata);
        pod("b", metadata);

        assertThat(cpu(ApiKind.POD_METRICS)).containsExactly("a=200m", "b=200m");
    }

    @Test
    void aSilentNodeAndItsPodsHaveNoMetrics() {
        pod("web", "");

        patch(
                ApiKind.NODE,
                "node-1",
                "metadata: {annotations: {simulation.leme.io/state: silent}}");

        assertThat(names(ApiKind.POD_METRICS)).isEmpty();
        assertThat(names(UsageMetrics.NODE_METRICS)).containsExactly("node-2");
    }

    @Test
    void listsObeySelectors() {
        pod("a", "labels: {app: web}");
        pod("b", "");

        assertThat(selected("", LabelSelector.parse("app=web"))).containsExactly("a");
        assertThat(selected("metadata.name=b", LabelSelector.EVERYTHING)).containsExactly("b");
        assertThatThrownBy(() -> selected("spec.nodeName=a", LabelSelector.EVERYTHING))
                .hasMessageContaining("field label not supported: spec.nodeName");
    }
}
