package io.leme.controllers.statefulset;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.KubeObject;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StatefulSetScalingTest extends StatefulSetFixture {
    @Test
    void anOrderedSetCreatesEachPodWhenTheOneBeforeIsAvailable() {
        start();
        createSet("{replicas: 2, minReadySeconds: 10}");
        setReady("web-0", true);
        advanceSeconds(9);
        assertThat(names(ApiKind.POD)).containsExactly("web-0");
        assertThat(status().path("readyReplicas").asInt()).isOne();
        assertThat(status().path("availableReplicas").asInt()).isZero();

        advanceSeconds(1);

        assertThat(names(ApiKind.POD)).containsExactly("web-0", "web-1");
        assertThat(status().path("availableReplicas").asInt()).isOne();
    }

    @Test
    void aPodGetsItsIdentityAndClaimsFromItsOrdinal() {
        start();
        createSet("{replicas: 1, ordinals: {start: 5}}");

        KubeObject pod = get(ApiKind.POD, "web-5");
        assertThat(pod.meta().labels())
                .containsEntry("statefulset.kubernetes.io/pod-name", "web-5")
                .containsEntry("apps.kubernetes.io/pod-index", "5")
                .containsEntry("controller-revision-hash", status().get("updateRevision").asText());
        assertThat(pod.spec().path("hostname").asText()).isEqualTo("web-5");
        assertThat(pod.spec().path("subdomain").asText()).isEqualTo("peers");
        assertThat(pod.spec().findValuesAsText("claimName")).containsExactly("data-web-5");
        assertThat(get(ApiKind.VOLUME_CLAIM, "data-web-5").meta().labels())
                .isEqualTo(Map.of("app", "web", "tier", "fast"));
        assertThat(events("web"))
                .containsExactly(
                        "SuccessfulCreate: Create Claim data-web-5 Pod web-5 in StatefulSet web"
                                + " success",
                        "SuccessfulCreate: Create Pod web-5 in StatefulSet web successful");
    }

    @Test
    void anOrderedSetDeletesFromTheHighestOrdinalAndWaitsUntilEachPodIsGone() {
        startWithReadySet("replicas: 3");
        bind("web-2", "node");

        changeSpec("{replicas: 1}");
        assertThat(list(ApiKind.POD))
                .extracting(KubeObject::isTerminating)
                .containsExactly(false, false, true);
        removePod("web-2");

        assertThat(names(ApiKind.POD)).containsExactly("web-0");
    }

    @Test
    void anOrderedSetDoesNotShrinkWhileARemainingPodIsNotReady() {
        startWithReadySet("replicas: 2");
        setReady("web-0", false);
        setReady("web-1", false);

        changeSpec("{replicas: 1}");
        assertThat(names(ApiKind.POD)).hasSize(2);

        setReady("web-0", true);
        assertThat(names(ApiKind.POD)).containsExactly("web-0");
    }

    @Test
    void aParallelSetWaitsForNoPod() {
        start();
        createSet("{replicas: 3, podManagementPolicy: Parallel}");
        assertThat(names(ApiKind.POD)).containsExactly("web-0", "web-1", "web-2");

        changeSpec("{ordinals: {start: 2}}");
        assertThat(names(ApiKind.POD)).containsExactly("web-2", "web-3", "web-4");
    }

    @Test
    void aFailedPodIsReplaced() {
        startWithReadySet("replicas: 1");
        String failed = get(ApiKind.POD, "web-0").uid();

        patchStatus(ApiKind.POD, "web-0", "phase: Failed");

        assertThat(get(ApiKind.POD, "web-0").uid()).isNotEqualTo(failed);
    }

    @Test
    void aPodThatItsNodeRejectsIsReplacedOnceASecond() {
        start();
        createSet("replicas: 1");
        String rejected = get(ApiKind.POD, "web-0").uid();

        patchStatus(ApiKind.POD, "web-0", "{phase: Failed, reason: NodePorts}");
        assertThat(get(ApiKind.POD, "web-0").uid()).isEqualTo(rejected);

        advanceSeconds(1);
        assertThat(get(ApiKind.POD, "web-0").uid()).isNotEqualTo(rejected);
    }

    @Test
    void aRemovedIdentityLabelIsRestored() {
        startWithReadySet("replicas: 1");

        patch(ApiKind.POD, "web-0", "metadata: {labels: {statefulset.kubernetes.io/pod-name: ~}}");

        assertThat(get(ApiKind.POD, "web-0").label(StatefulSet.POD_NAME_LABEL)).isEqualTo("web-0");
    }

    @Test
    void onlyOrphansWithTheNameOfAnOrdinalAreAdopted() {
        String orphan =
                "{metadata: {name: %s, labels: {app: web}},"
                        + " spec: {containers: [{name: c, image: old}]}}";
        create(ApiKind.POD, orphan.formatted("web-0"));
        create(ApiKind.POD, orphan.formatted("web-x"));
        start();
        createSet("replicas: 1");

        assertThat(list(ApiKind.POD))
                .extracting(pod -> pod.controller().isPresent())
                .containsExactly(true, false);
    }

    @Test
    void aRefusedPodIsReportedAndRetried() {
        start();
        failRequests(
                "down",
                request ->
                        request instanceof ApiRequest.Create && request.kind().equals(ApiKind.POD));
        createSet("replicas: 1");
        assertThat(events("web"))
                .contains("FailedCreate: Create Pod web-0 in StatefulSet web failed error: down");
        assertThat(status().path("observedGeneration").asInt()).isOne();

        intercept(_ -> {});
        advanceSeconds(1);
        assertThat(names(ApiKind.POD)).containsExactly("web-0");
    }

    @Test
    void aSetThatIsBeingDeletedCreatesNothing() {
        startWithReadySet("replicas: 1");
        patch(ApiKind.STATEFUL_SET, "web", "metadata: {finalizers: [example.com/hold]}");
        delete(ApiKind.STATEFUL_SET, "web");

        delete(ApiKind.POD, "web-0");
        assertThat(status().path("replicas").asInt()).isZero();
        delete(ApiKind.CONTROLLER_REVISION, status().path("updateRevision").asText());

        assertThat(names(ApiKind.POD)).isEmpty();
        assertThat(names(ApiKind.CONTROLLER_REVISION)).isEmpty();
    }
}
