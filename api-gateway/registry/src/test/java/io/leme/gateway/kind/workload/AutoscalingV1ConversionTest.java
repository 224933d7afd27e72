package io.leme.gateway.kind.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.kind.GatewayWrites;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.meta.GroupVersionResource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// An autoscaler with fields that its older version does not have.
class AutoscalingV1ConversionTest extends EngineFixture {
    private static final String NEWER =
            "{'apiVersion':'autoscaling/v2','kind':'HorizontalPodAutoscaler','metadata':"
                    + "{'name':'h'},'spec':{'maxReplicas':3,'minReplicas':2,'scaleTargetRef':"
                    + "{'apiVersion':'apps/v1','kind':'Deployment','name':'d'},"
                    + "'metrics':[{'type':'Resource','resource':"
                    + "{'name':'cpu','target':{'type':'Utilization','averageUtilization':60}}},"
                    + "{'type':'Resource','resource':{'name':'memory','target':{'type':"
                    + "'Utilization','averageUtilization':70}}}],'behavior':{'scaleDown':"
                    + "{'stabilizationWindowSeconds':5}}}}";

    private final Resource older = resource("autoscaling", "horizontalpodautoscalers");
    private final Resource newer =
            catalog.find(new GroupVersionResource("autoscaling", "v2", "horizontalpodautoscalers"))
                    .orElseThrow();

    @BeforeEach
    void make() {
        create(newer, NEWER);
    }

    @Test
    void theOlderVersionShowsTheProcessorOnly() {
        ObjectNode spec = (ObjectNode) older.get(name("default", "h"), "").tree().path("spec");

        assertThat(spec.path("targetCPUUtilizationPercentage").asInt()).isEqualTo(60);
        assertThat(spec.has("metrics")).isFalse();
        assertThat(spec.has("behavior")).isFalse();
    }

    @Test
    void aWriteInTheOlderVersionLosesNothing() {
        ObjectNode before = newer.get(name("default", "h"), "").copy();
        ObjectNode object = older.get(name("default", "h"), "").copy();
        object.withObject("/spec").put("maxReplicas", 9).put("targetCPUUtilizationPercentage", 50);

        GatewayWrites.update(older, name("default", "h"), "", object);

        ObjectNode after = newer.get(name("default", "h"), "").tree();
        assertThat(after.at("/spec/maxReplicas").asInt()).isEqualTo(9);
        assertThat(after.at("/spec/metrics/1/resource/target/averageUtilization").asInt())
                .isEqualTo(50);
        assertThat(after.at("/spec/metrics/0")).isEqualTo(before.at("/spec/metrics/1"));
        assertThat(after.at("/spec/behavior")).isEqualTo(before.at("/spec/behavior"));
        assertThat(after.path("metadata").has("annotations")).isFalse();
    }

    @Test
    void theStatusIsTheSameInBothVersions() {
        ObjectNode object = older.get(name("default", "h"), "").copy();
        object.set(
                "status",
                tree(
                        "{'currentReplicas':2,'desiredReplicas':3,"
                                + "'currentCPUUtilizationPercentage':40}"));

        GatewayWrites.update(older, name("default", "h"), "status", object);

        ObjectNode after = newer.get(name("default", "h"), "").tree();
        assertThat(after.at("/status/currentReplicas").asInt()).isEqualTo(2);
        assertThat(after.at("/status/currentMetrics/0/resource/current/averageUtilization").asInt())
                .isEqualTo(40);
        assertThat(
                        older.get(name("default", "h"), "")
                                .tree()
                                .at("/status/currentCPUUtilizationPercentage")
                                .asInt())
                .isEqualTo(40);
    }
}
