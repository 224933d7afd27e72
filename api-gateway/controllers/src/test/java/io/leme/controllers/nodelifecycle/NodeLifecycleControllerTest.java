package io.leme.controllers.nodelifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.controllers.informer.ControllerContext;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.placement.Taint;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NodeLifecycleControllerTest extends NodeLifecycleFixture {
    private ControllerContext context;

    @BeforeEach
    void startWithTwoNodes() {
        context =
                run(each ->
                        NodeLifecycleController.register(
                                each, NodeLifecycleController.Pace.AT_ONCE));
        for (String node : List.of("a", "b")) {
            createNode(node);
            create(ApiKind.LEASE, "metadata: {namespace: kube-node-lease, name: " + node + "}");
        }
    }

    @Test
    void aSilentNodeAndItsPodsAreMarkedAfterTheGracePeriod() {
        createPod("p", "nodeName: a");
        setReady("p", true);
        advanceWithHeartbeats(50, "b");
        assertThat(taints("a")).isEmpty();

        advanceSeconds(5);

        assertThat(get(ApiKind.NODE, "a").status().findValuesAsText("reason"))
                .startsWith("NodeStatusUnknown", "NodeStatusNeverUpdated");
        assertThat(taints("a")).containsExactly("unreachable:NoSchedule", "unreachable:NoExecute");
        assertThat(taints("b")).isEmpty();
        assertThat(get(ApiKind.POD, "p").asPod().isReady()).isFalse();
        assertThat(events("p")).containsExactly("NodeNotReady: Node is not ready");
        assertThat(events("a"))
                .containsExactly(
                        "RegisteredNode: Node a event: Registered Node a in Controller",
                        "NodeNotReady: Node a status is now: NodeNotReady");
    }

    @Test
    void aNodeThatPostsItsStatusAgainLosesItsTaints() {
        advanceWithHeartbeats(60, "b");

        post("a", "Ready", "True");

        assertThat(get(ApiKind.NODE, "a").asNode().ready().isTrue()).isTrue();
        assertThat(taints("a")).isEmpty();
    }

    @Test
    void aRestartGivesEachNodeTheWholeGracePeriod() {
        context.close();
        advanceSeconds(3600);

        run(each -> NodeLifecycleController.register(each, NodeLifecycleController.Pace.AT_ONCE));
        advanceSeconds(50);

        assertThat(list(ApiKind.NODE)).allMatch(node -> node.asNode().ready().isTrue());
    }

    @Test
    void clusterTimeDoesNotCountAgainstAHeartbeat() {
        clock.skip(Duration.ofDays(1));
        advanceSeconds(10);

        assertThat(list(ApiKind.NODE)).allMatch(node -> node.asNode().ready().isTrue());
    }

    @Test
    void aStepOfTheTimeOfDayNeitherShortensNorLengthensTheGracePeriod() {
        stepTimeOfDay(Duration.ofDays(365));
        advanceWithHeartbeats(20, "b");
        stepTimeOfDay(Duration.ofDays(-730));
        advanceWithHeartbeats(30, "b");
        assertThat(taints("a")).isEmpty();

        advanceWithHeartbeats(60, "b");
        assertThat(taints("a")).contains("unreachable:NoExecute");
        assertThat(taints("b")).isEmpty();
    }

    @Test
    void aLeaseThatCannotBeReadIsNoSilence() {
        damage(ApiKind.LEASE, "kube-node-lease/a");
        advanceWithHeartbeats(70, "b");
        assertThat(taints("a")).isEmpty();
    }

    @Test
    void aPodIsMarkedAlthoughWritesOfItsNodeAndOfAnotherPodAreRefused() {
        for (String pod : List.of("guarded", "p")) {
            createPod(pod, "nodeName: a");
            setReady(pod, true);
        }
        intercept(request -> {
            if (request instanceof ApiRequest.Update update
                    && (update.subresource().isEmpty() || update.name().name().equals("guarded"))) {
                throw ApiErrors.internal("failed calling webhook");
            }
        });
        advanceWithHeartbeats(60, "b");

        assertThat(taints("a")).isEmpty();
        assertThat(list(ApiKind.POD))
                .map(pod -> pod.asPod().isReady())
                .containsExactly(true, false);
    }

    @Test
    void taintsFollowTheConditionsAtOnceAndThoseOfOthersStay() {
        setTaints("a", "{key: own, effect: NoSchedule}");
        patch(ApiKind.NODE, "a", "spec: {unschedulable: true}");
        post("a", "DiskPressure", "True");
        post("a", "Ready", "False");
        assertThat(taints("a"))
                .containsExactly(
                        "own:NoSchedule",
                        "unschedulable:NoSchedule",
                        "disk-pressure:NoSchedule",
                        "not-ready:NoSchedule",
                        "not-ready:NoExecute");

        patch(ApiKind.NODE, "a", "spec: {unschedulable: false}");
        post("a", "DiskPressure", "False");
        post("a", "Ready", "True");
        assertThat(taints("a")).containsExactly("own:NoSchedule");
    }

    @Test
    void noNodeEvictsWhileAllAreDown() {
        post("a", "Ready", "False");
        post("b", "Ready", "False");
        assertThat(taints("a")).containsExactly("not-ready:NoSchedule");
        assertThat(taints("b")).containsExactly("not-ready:NoSchedule");

        post("b", "Ready", "True");
        assertThat(taints("a")).contains("not-ready:NoExecute");
    }

    @Test
    void aRefusedTaintIsRetried() {
        failRequests("down", _ -> true);
        post("a", "MemoryPressure", "True");
        assertThat(taints("a")).isEmpty();

        intercept(_ -> {});
        advanceSeconds(1);
        assertThat(taints("a")).containsExactly("memory-pressure:NoSchedule");
    }

    @Test
    void theBetaLabelsCopyTheStableOnes() {
        patch(ApiKind.NODE, "a", "metadata: {labels: {kubernetes.io/arch: arm64}}");

        assertThat(get(ApiKind.NODE, "a").label("beta.kubernetes.io/arch")).isEqualTo("arm64");
    }

    @Test
    void realNodesEvictOneAtATimeAndNotWhileMostAreDown() {
        restartForRealNodes();
        List.of("c", "d").forEach(this::createNode);
        create(ApiKind.LEASE, "metadata: {namespace: kube-node-lease, name: d}");

        post("a", "Ready", "False");
        advanceSeconds(1);
        post("b", "Ready", "False");
        advanceSeconds(13);
        assertThat(taints("a")).contains("not-ready:NoExecute");
        assertThat(taints("b")).containsExactly("not-ready:NoSchedule");
        advanceSeconds(1);
        assertThat(taints("b")).contains("not-ready:NoExecute");

        post("c", "Ready", "False");
        advanceWithHeartbeats(120, "d");
        assertThat(taints("c")).containsExactly("unreachable:NoSchedule");
        post("a", "Ready", "True");
        advanceSeconds(10);
        assertThat(taints("c")).contains("unreachable:NoExecute");
    }

    @Test
    void thePodsOfANodeThatReportsNotReadyStayReadyUntilItFallsSilent() {
        restartForRealNodes();
        createPod("p", "nodeName: a");
        setReady("p", true);
        post("a", "Ready", "False");
        advanceWithHeartbeats(20, "a");
        assertThat(get(ApiKind.POD, "p").asPod().isReady()).isTrue();

        advanceSeconds(55);
        assertThat(get(ApiKind.POD, "p").asPod().isReady()).isFalse();
    }

    @Test
    void noAnnotationSilencesARealNode() {
        restartForRealNodes();
        patch(ApiKind.NODE, "a", "metadata: {labels: {simulation.leme.io/node: 'true'}}");
        patch(ApiKind.NODE, "a", "metadata: {annotations: {simulation.leme.io/state: silent}}");

        advanceWithHeartbeats(60, "a");

        assertThat(taints("a")).isEmpty();
    }

    @Test
    void aNodeThatJoinsAfterTheClockWasSetBackIsReported() {
        stepTimeOfDay(Duration.ofDays(-730));

        createNode("late");

        assertThat(events("late")).singleElement().asString().startsWith("RegisteredNode");
    }

    private void restartForRealNodes() {
        context.close();
        run(NodeLifecycleController::register);
    }

    private void advanceWithHeartbeats(int seconds, String node) {
        for (int passed = 0; passed < seconds; passed += 10) {
            advanceSeconds(10);
            String now = KubernetesTime.microseconds(clock.instant());
            patch(ApiKind.LEASE, "kube-node-lease/" + node, "spec: {renewTime: '" + now + "'}");
        }
    }

    private List<String> taints(String node) {
        return Taint.ofNode(get(ApiKind.NODE, node)).stream()
                .map(taint -> taint.key().replace("node.kubernetes.io/", "") + ":" + taint.effect())
                .toList();
    }
}
