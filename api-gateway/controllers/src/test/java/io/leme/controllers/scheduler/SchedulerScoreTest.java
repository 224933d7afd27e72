package io.leme.controllers.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.machinery.apiclient.ApiKind;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// In each test the node `large` has the best score for resources, and another score outweighs it.
class SchedulerScoreTest extends SchedulerFixture {
    @BeforeEach
    void createNodes() {
        node("large", "", "cpu: 64, memory: 128Gi, pods: 110");
        node("small", "disk: ssd", "cpu: 2, memory: 4Gi, pods: 110");
    }

    @Test
    void theLeastAllocatedNodeWinsUnlessItHasASoftTaint() {
        pod("web0", "");
        pod("web1", "");
        patch(ApiKind.NODE, "large", "spec: {taints: [{key: a, effect: PreferNoSchedule}]}");
        pod("web2", "");

        assertThat(nodesOfAllPods()).containsExactly("large", "large", "small");
    }

    @Test
    void aPodThatEvensOutCpuAndMemoryGoesThere() {
        pod("filler", requests("cpu: 32, memory: 1Gi") + "nodeName: large");
        pod("hog", requests("cpu: 10m, memory: 2Gi") + "nodeName: small");
        patchStatus(ApiKind.NODE, "small", "allocatable: {cpu: 60}");

        pod("web", requests("cpu: 16, memory: 1Mi"));

        assertThat(nodeOf("web")).isEqualTo("small");
    }

    @Test
    void aPreferredNodeWins() {
        pod(
                "web",
                """
                affinity:
                  nodeAffinity:
                    preferredDuringSchedulingIgnoredDuringExecution:
                    - {weight: 1, preference: {matchExpressions: [{key: disk, operator: Exists}]}}
                """);

        assertThat(nodeOf("web")).isEqualTo("small");
    }

    @Test
    void preferredAntiAffinityCountsInBothDirections() {
        String avoid =
                """
                affinity:
                  podAntiAffinity:
                    preferredDuringSchedulingIgnoredDuringExecution:
                    - weight: 1
                      podAffinityTerm:
                        topologyKey: kubernetes.io/hostname
                        labelSelector: {matchLabels: {app: %s}}
                """;
        pod("db", avoid.formatted("web"));
        pod("web", "");
        pod("cache", avoid.formatted("db"));

        assertThat(nodesOfAllPods()).containsExactly("small", "large", "small");
    }

    @Test
    void thePodsOfAServiceAreSpreadByDefault() {
        create(
                ApiKind.SERVICE,
                "{metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}");

        IntStream.range(0, 4).forEach(i -> pod("web" + i, ""));

        assertThat(nodesOfAllPods()).containsExactly("large", "small", "large", "small");
    }

    @Test
    void aNodeThatHasTheImageWins() {
        patchStatus(
                ApiKind.NODE, "small", "images: [{names: ['web:latest'], sizeBytes: 900000000}]");

        pod("web", "");

        assertThat(nodeOf("web")).isEqualTo("small");
    }
}
