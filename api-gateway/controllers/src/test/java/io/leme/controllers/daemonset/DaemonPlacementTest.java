package io.leme.controllers.daemonset;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.status.ApiErrors;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class DaemonPlacementTest extends DaemonSetFixture {
    @Test
    void eachNodeGetsAPodThatTheSchedulerCanBindOnlyToIt() {
        startWithSet("{}");

        KubeObject pod = podOn("b");
        assertThat(pods()).isEqualTo("a:v1 b:v1 c:v1");
        assertThat(pod.asPod().nodeName()).isEmpty();
        assertThat(pod.spec().findValue("matchFields").get(0))
                .isEqualTo(yaml("{key: metadata.name, operator: In, values: [b]}"));
        assertThat(pod.label("pod-template-generation")).isEqualTo("1");
        assertThat(names(ApiKind.CONTROLLER_REVISION))
                .containsExactly("agent-" + pod.label("controller-revision-hash"));
        assertThat(events("agent")).contains("SuccessfulCreate: Created pod: " + pod.name());
    }

    @Test
    void podsFollowTheNodesAndTheirLabels() {
        startWithSet("updateStrategy: {type: OnDelete}");
        createNode("d");
        delete(ApiKind.NODE, "a");
        assertThat(pods()).isEqualTo("b:v1 c:v1 d:v1");

        changePodSpec("{nodeSelector: {name: b}}");
        patch(ApiKind.NODE, "d", "metadata: {labels: {name: b}}");

        assertThat(pods()).isEqualTo("b:v1 d:v1");
    }

    @Test
    void aNoScheduleTaintKeepsAPodAndANoExecuteTaintRemovesIt() {
        startWithSet("{}");

        taint("a", "other", "NoSchedule");
        taint("b", "other", "NoExecute");
        taint("c", "node.kubernetes.io/unreachable", "NoExecute");

        assertThat(pods()).isEqualTo("a:v1 c:v1");
        assertThat(status("desiredNumberScheduled")).isOne();
        assertThat(status("numberMisscheduled")).isOne();
        delete(ApiKind.POD, podOn("a").name());
        assertThat(pods()).isEqualTo("c:v1");
    }

    @Test
    void aTolerationOfTheTemplateLosesItsSecondsIfDaemonsHaveItByDefault() {
        startWithSet("{}");

        changePodSpec(
                """
                {hostNetwork: true, tolerations: [{key: node.kubernetes.io/not-ready,
                 operator: Exists, effect: NoExecute, tolerationSeconds: 5}]}\
                """);

        assertThat(podOn("a").spec().path("tolerations"))
                .hasSize(7)
                .noneMatch(toleration -> toleration.has("tolerationSeconds"));
    }

    @Test
    void ofTwoPodsOnANodeTheScheduledOneStays() {
        startWithSet("updateStrategy: {type: OnDelete}");

        create(
                ApiKind.POD,
                "{metadata: {name: other, labels: {app: agent}},"
                        + " spec: {nodeName: a, containers: [{name: c, image: v0}]}}");

        assertThat(pods()).isEqualTo("a:v0 b:v1 c:v1");
    }

    @Test
    void failedPodsAreReplacedWithAGrowingPause() {
        startWithSet("{}");
        String first = fail("a");
        assertThat(events("agent"))
                .contains(
                        "FailedDaemonPod: Found failed daemon pod default/"
                                + first
                                + " on node a, will try to kill it");
        fail("a");
        advanceSeconds(1);

        String third = fail("a");
        advanceSeconds(1);
        assertThat(podOn("a").name()).isEqualTo(third);
        advanceSeconds(1);
        assertThat(podOn("a").name()).isNotEqualTo(third);
    }

    @Test
    void aPodIsAvailableAfterMinReadySeconds() {
        startWithSet("minReadySeconds: 5");
        setReady(podOn("a").name(), true);
        assertThat(status("numberReady")).isOne();
        assertThat(status("numberUnavailable")).isEqualTo(3);

        advanceSeconds(5);

        assertThat(status("numberAvailable")).isOne();
    }

    @Test
    void aRefusedPodIsReportedAndRetried() {
        failRequests(
                "down",
                request ->
                        request instanceof ApiRequest.Create && request.kind().equals(ApiKind.POD));
        startWithSet("{}");
        assertThat(events("agent")).containsExactly("FailedCreate: Error creating: down");
        assertThat(status("desiredNumberScheduled")).isEqualTo(3);

        intercept(_ -> {});
        advanceSeconds(1);
        assertThat(pods()).isEqualTo("a:v1 b:v1 c:v1");
    }

    @Test
    void theStatusOfANodeCausesNoSync() {
        startWithSet("{}");
        List<ApiRequest> requests = new CopyOnWriteArrayList<>();
        // From now on each sync makes a request.
        intercept(request -> {
            requests.add(request);
            throw ApiErrors.serviceUnavailable("down");
        });
        createNode("d");
        requests.clear();

        patchStatus(ApiKind.NODE, "a", "conditions: [{type: Ready, status: 'True'}]");

        assertThat(requests).isEmpty();
    }

    private String fail(String node) {
        String pod = podOn(node).name();
        patchStatus(ApiKind.POD, pod, "phase: Failed");
        return pod;
    }
}
