package io.leme.controllers.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.KubeObject;
import java.util.List;
import org.junit.jupiter.api.Test;

class PreemptionTest extends SchedulerFixture {
    private static final String TWO_CPUS = "cpu: 2, pods: 9";

    @Test
    void deletesTheLeastImportantPodAndKeepsItsRoomAcrossARestart() {
        node("a", "", TWO_CPUS);
        pod("low", oneCpu(1));
        pod("middle", oneCpu(2));
        pod("waiting", oneCpu(1));

        pod("urgent", oneCpu(9));

        assertThat(terminating()).containsExactly("low");
        assertThat(get(ApiKind.POD, "low").condition("DisruptionTarget").reason())
                .isEqualTo("PreemptionByScheduler");
        assertThat(events("low"))
                .contains(
                        "Preempted: Preempted by pod %s on node a"
                                .formatted(get(ApiKind.POD, "urgent").uid()));
        assertThat(nominated("urgent")).isEqualTo("a");

        stopScheduler();
        startScheduler();
        assertThat(whyPending("urgent")).endsWith("a terminating pod on the nominated node.");
        removePod("low");

        assertThat(terminating()).isEmpty();
        assertThat(nodeOf("urgent")).isEqualTo("a");
        assertThat(nodeOf("waiting")).isEmpty();
    }

    @Test
    void aSmallerPodDoesNotTakeTheRoomUntilThePreemptorIsGone() {
        node("a", "", TWO_CPUS);
        pod("low0", oneCpu(1));
        pod("low1", oneCpu(1));
        pod("urgent", requests("cpu: 2") + "priority: 9");
        pod("small", oneCpu(1));

        removePod("low0");
        assertThat(nodeOf("small")).isEmpty();

        removePod("urgent");
        assertThat(nodeOf("small")).isEqualTo("a");
    }

    @Test
    void choosesTheNodeWithTheLowestPriorityUnlessABudgetProtectsIt() {
        for (String name : List.of("a", "b", "c")) {
            node(name, "", "pods: 1");
        }
        pod("guarded", "{nodeName: a, priority: 1}");
        pod("low", "{nodeName: b, priority: 2}");
        pod("middle", "{nodeName: c, priority: 3}");
        create(
                ApiKind.DISRUPTION_BUDGET,
                "{metadata: {name: a}, spec: {selector: {matchLabels: {app: guarded}}}}");

        pod("urgent", "priority: 9");

        assertThat(terminating()).containsExactly("low");
    }

    @Test
    void preemptsAPodThatItsAntiAffinityExcludes() {
        node("a", "");
        pod("db", "");
        pod("web", "");

        pod("urgent", required("podAntiAffinity", "db", "") + "priority: 9");

        assertThat(terminating()).containsExactly("db");
        removePod("db");
        assertThat(nodeOf("urgent")).isEqualTo("a");
    }

    @Test
    void preemptsOnceAnObstacleOnAnotherNodeIsGone() {
        node("a", "zone: one", "pods: 1");
        node("b", "zone: one", "pods: 0");
        pod("low", "");
        pod("db", "{nodeName: b, priority: 9}");
        pod(
                "urgent",
                """
                priority: 9
                affinity:
                  podAntiAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                    - {topologyKey: zone, labelSelector: {matchLabels: {app: db}}}
                """);
        assertThat(terminating()).isEmpty();

        removePod("db");

        assertThat(terminating()).containsExactly("low");
    }

    @Test
    void noBudgetProtectsAPodWithoutLabels() {
        node("a", "", "pods: 2");
        pod("bare", "priority: 1");
        pod("labeled", "priority: 2");
        patch(ApiKind.POD, "bare", "metadata: {labels: ~}");
        create(
                ApiKind.DISRUPTION_BUDGET,
                """
                metadata: {name: a}
                spec: {selector: {matchExpressions: [{key: app, operator: DoesNotExist}]}}
                """);

        pod("urgent", "priority: 9");

        assertThat(terminating()).containsExactly("bare");
    }

    @Test
    void aPodWithThePolicyNeverWaits() {
        node("a", "", "pods: 1");
        pod("low", "");

        pod("polite", "{priority: 9, preemptionPolicy: Never}");

        assertThat(terminating()).isEmpty();
        assertThat(whyPending("polite")).endsWith("not eligible due to preemptionPolicy=Never.");
    }

    @Test
    void aPodOfHigherPriorityTakesOverANomination() {
        node("a", "", "pods: 1");
        pod("low", "");
        pod("high", "priority: 5");

        pod("highest", "priority: 9");

        assertThat(nominated("high")).isEmpty();
        assertThat(nominated("highest")).isEqualTo("a");
        removePod("low");
        assertThat(nodesOfAllPods()).containsExactly("", "a");
    }

    @Test
    void aRefusedDeletionIsRetriedAfterAPause() {
        node("a", "", "pods: 1");
        pod("low", "terminationGracePeriodSeconds: 0");
        failRequests("not now", request -> request instanceof ApiRequest.Delete);
        pod("urgent", "priority: 9");
        assertThat(nominated("urgent")).isEqualTo("a");
        intercept(_ -> {});
        advanceSeconds(1);

        assertThat(names(ApiKind.POD)).containsExactly("urgent");
        assertThat(nodeOf("urgent")).isEqualTo("a");
    }

    private static String oneCpu(int priority) {
        return requests("cpu: 1") + "priority: " + priority;
    }

    private String nominated(String pod) {
        return get(ApiKind.POD, pod).status().path("nominatedNodeName").asText();
    }

    private List<String> terminating() {
        return names(ApiKind.POD, KubeObject::isTerminating);
    }
}
