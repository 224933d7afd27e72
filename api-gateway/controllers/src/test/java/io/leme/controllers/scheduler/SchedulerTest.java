package io.leme.controllers.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SchedulerTest extends SchedulerFixture {
    @Test
    void bindsAPodOnceThereIsANode() {
        pod("web", "");
        assertThat(scheduledCondition("web").path("reason").asText()).isEqualTo("Unschedulable");

        node("a", "");

        assertThat(nodeOf("web")).isEqualTo("a");
        assertThat(events("web"))
                .containsExactly(
                        "FailedScheduling: no nodes available to schedule pods",
                        "Scheduled: Successfully assigned default/web to a");
    }

    @Test
    void explainsEachNodeInTheWordsOfKubernetes() {
        node("cordoned", "");
        patch(ApiKind.NODE, "cordoned", "spec: {unschedulable: true}");
        node("tainted", "");
        patch(ApiKind.NODE, "tainted", "spec: {taints: [{key: a, effect: NoSchedule}]}");
        node("other", "");
        node("small", "disk: ssd", "cpu: 1, memory: 1Mi, pods: 1");
        node("full", "disk: ssd", "cpu: 2, memory: 1Gi, pods: 1");
        pod("old", "nodeName: full");

        pod("web", requests("cpu: 2, memory: 2Mi") + "nodeSelector: {disk: ssd}");

        assertThat(whyPending("web"))
                .isEqualTo(
                        """
                        0/5 nodes are available: 1 Insufficient cpu, 1 Insufficient memory, \
                        1 Too many pods, 1 node(s) didn't match Pod's node affinity/selector, \
                        1 node(s) had untolerated taint(s), 1 node(s) were unschedulable. \
                        no new claims to deallocate, preemption: 0/5 nodes are available: \
                        1 No preemption victims found for incoming pod, \
                        4 Preemption is not helpful for scheduling.\
                        """);
    }

    @Test
    void aPodThatNamesItsNodeWaitsForItsHostPort() {
        String spec =
                """
                containers: [{name: a, image: a, ports: [{containerPort: 80, hostPort: 80}]}]
                affinity:
                  nodeAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                      nodeSelectorTerms:
                      - matchFields: [{key: metadata.name, operator: In, values: [b]}]
                """;
        node("a", "");
        node("b", "");
        pod("old", spec);
        pod("new", spec);
        assertThat(whyPending("new"))
                .contains(
                        "1 node(s) didn't have free ports for the requested pod ports, 1 node(s)"
                                + " didn't satisfy plugin(s) [NodeAffinity].");

        patchStatus(ApiKind.POD, "old", "phase: Succeeded");

        assertThat(nodeOf("new")).isEqualTo("b");
    }

    @Test
    void aNewTolerationLetsAPodOntoATaintedNode() {
        node("a", "");
        patch(ApiKind.NODE, "a", "spec: {taints: [{key: gpu, effect: NoExecute}]}");
        pod("web", "");
        assertThat(nodeOf("web")).isEmpty();

        patch(ApiKind.POD, "web", "spec: {tolerations: [{key: gpu, operator: Exists}]}");

        assertThat(nodeOf("web")).isEqualTo("a");
    }

    @Test
    void leavesAloneThePodsOfOtherSchedulersAndThoseWithGates() {
        node("a", "");
        pod("foreign", "schedulerName: other");
        pod("gated", "schedulingGates: [{name: quota}]");
        assertThat(nodesOfAllPods()).containsOnly("");
        assertThat(list(ApiKind.EVENT)).isEmpty();

        patch(ApiKind.POD, "gated", "spec: {schedulingGates: null}");

        assertThat(nodesOfAllPods()).containsExactly("", "a");
    }

    @Test
    void freeRoomGoesToTheHighestPriorityAndThenToTheOldest() {
        node("a", "", "pods: 1");
        pod("running", "priority: 9");
        pod("low", "priority: 1");
        pod("older", "priority: 5");
        pod("newer", "priority: 5");

        removePod("running");

        assertThat(names(ApiKind.POD)).containsExactly("low", "newer", "older");
        assertThat(nodesOfAllPods()).containsExactly("", "", "a");
    }

    @Test
    void changesThatCannotHelpCauseNoAttempt() {
        node("a", "", "cpu: 2, pods: 9");
        pod("large", requests("cpu: 1500m"));
        pod("web", requests("cpu: 1"));
        // An attempt would write the condition again.
        patchStatus(ApiKind.POD, "web", "conditions: null");

        pod("small", requests("cpu: 100m"));
        setReady("small", true);
        removePod("small");
        patchStatus(ApiKind.NODE, "a", "conditions: [{type: Ready, status: 'True'}]");
        advance(Duration.ofHours(1));

        assertThat(whyPending("web")).isEmpty();
        removePod("large");
        assertThat(nodeOf("web")).isEqualTo("a");
    }

    @Test
    void anAttemptWithTheSameResultWritesNothing() {
        node("a", "");
        pod("web", "nodeSelector: {disk: ssd}");
        List<ApiRequest> requests = recordRequests();

        patch(ApiKind.NODE, "a", "metadata: {labels: {disk: tape}}");

        assertThat(requests).isEmpty();
    }

    @Test
    void afterARestartCountsBoundPodsAndNeverOverfillsANode() {
        node("a", "", "pods: 3");
        pod("web0", "");
        stopScheduler();
        IntStream.range(1, 6).forEach(i -> pod("web" + i, ""));

        startScheduler();

        assertThat(nodesOfAllPods()).containsExactly("a", "a", "a", "", "", "");
    }

    @Test
    void aRefusedBindingFreesTheRoomAndIsRetriedAfterAPause() {
        node("a", "", "pods: 1");
        failRequests("not now", request -> request instanceof ApiRequest.Post);
        pod("web", "");
        assertThat(scheduledCondition("web").path("reason").asText()).isEqualTo("SchedulerError");
        assertThat(whyPending("web")).isEqualTo("running Bind plugin \"DefaultBinder\": not now");

        intercept(_ -> {});
        advanceSeconds(1);

        assertThat(nodeOf("web")).isEqualTo("a");
    }
}
