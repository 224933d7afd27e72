package io.leme.controllers.autoscaling;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.ClusterFixture;
import io.leme.machinery.apiclient.ApiKind;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The windows of an autoscaler hold no recommendation for a time in which it made none.
class StabilizationGapTest extends ClusterFixture {
    private static final ApiKind SET = ApiKind.REPLICA_SET;

    private final Map<String, ObjectNode> usage = new ConcurrentHashMap<>();

    @BeforeEach
    void start() {
        run(context -> AutoscalerController.register(context, new FixedPodMetrics(usage)));
        create(
                ApiKind.POD,
                """
                metadata: {name: web-1, labels: {app: web}}
                spec: {containers: [{name: app, image: i}]}
                """);
        setReady("web-1", true);
    }

    @Test
    void aTargetThatWasAtZeroForAWholeWindowGrowsAtOnce() {
        autoscale(0);
        advanceSeconds(20);
        usage.put("web-1", yaml("memory: 3Mi"));

        patch(SET, "web", "spec: {replicas: 1}");
        advanceSeconds(15);

        assertThat(replicas()).isEqualTo(3);
    }

    @Test
    void aTargetThatHadNoMetricsForAWholeWindowShrinksAtOnce() {
        autoscale(4);
        advanceSeconds(20);
        usage.put("web-1", yaml("memory: 2Mi"));

        advanceSeconds(15);

        assertThat(replicas()).isEqualTo(2);
    }

    private void autoscale(int replicas) {
        create(
                SET,
                """
                metadata: {name: web}
                spec: {replicas: %d, selector: {matchLabels: {app: web}},
                       template: {metadata: {labels: {app: web}},
                                  spec: {containers: [{name: app, image: i}]}}}
                """
                        .formatted(replicas));
        create(
                ApiKind.AUTOSCALER,
                """
                metadata: {name: scaler}
                spec:
                  scaleTargetRef: {apiVersion: apps/v1, kind: ReplicaSet, name: web}
                  maxReplicas: 10
                  behavior: {scaleUp: {stabilizationWindowSeconds: 20},
                             scaleDown: {stabilizationWindowSeconds: 20}}
                  metrics:
                  - type: Resource
                    resource: {name: memory, target: {type: AverageValue, averageValue: 1Mi}}
                """);
    }

    private int replicas() {
        return get(SET, "web").spec().path("replicas").asInt();
    }
}
