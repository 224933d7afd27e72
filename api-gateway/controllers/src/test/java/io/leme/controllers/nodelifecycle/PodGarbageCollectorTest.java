package io.leme.controllers.nodelifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.meta.status.ApiErrors;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PodGarbageCollectorTest extends NodeLifecycleFixture {
    private static final String FINALIZER = "metadata: {finalizers: [example.com/hold]}";

    @BeforeEach
    void startWithANode() {
        createNode("a");
        run(context -> PodGarbageCollector.register(context, 2));
    }

    @Test
    void thePodsOfADeletedNodeFailAndAreDeletedAfterAWait() {
        createPod("p", "nodeName: a");
        createPod("held", "nodeName: a");
        patch(ApiKind.POD, "held", FINALIZER);
        delete(ApiKind.NODE, "a");
        advanceSeconds(39);
        assertThat(names(ApiKind.POD)).hasSize(2);

        advanceSeconds(1);

        assertThat(names(ApiKind.POD)).containsExactly("held");
        assertThat(get(ApiKind.POD, "held").status().path("phase").asText("")).isEqualTo("Failed");
        assertThat(disruptionReason("held")).isEqualTo("DeletionByPodGC");
    }

    @Test
    void aNodeThatIsBackInTimeKeepsItsPods() {
        createPod("p", "nodeName: a");
        delete(ApiKind.NODE, "a");
        advanceSeconds(39);
        createNode("a");

        delete(ApiKind.NODE, "a");
        advanceSeconds(39);

        assertThat(names(ApiKind.POD)).containsExactly("p");
    }

    @Test
    void aRefusedDeletionHoldsUpNoOtherPodAndAStepOfTheClockHastensNone() {
        createPod("guarded", "nodeName: a");
        createPod("p", "nodeName: a");
        intercept(request -> {
            if (request instanceof ApiRequest.Delete delete
                    && delete.name().name().equals("guarded")) {
                throw ApiErrors.internal("failed calling webhook");
            }
        });
        delete(ApiKind.NODE, "a");
        stepTimeOfDay(Duration.ofHours(1));
        assertThat(names(ApiKind.POD)).hasSize(2);

        advanceSeconds(40);
        assertThat(names(ApiKind.POD)).containsExactly("guarded");
    }

    @Test
    void podsStayUntilTheServerConfirmsThatTheirNodeIsGone() {
        createPod("p", "nodeName: missing");
        failRequests("down", request -> request instanceof ApiRequest.Get);
        advanceSeconds(60);
        assertThat(names(ApiKind.POD)).containsExactly("p");
    }

    @Test
    void anUnscheduledPodThatIsBeingDeletedFails() {
        createPod("p", "");
        patch(ApiKind.POD, "p", FINALIZER);

        delete(ApiKind.POD, "p");

        assertThat(get(ApiKind.POD, "p").status().path("phase").asText("")).isEqualTo("Failed");
    }

    @Test
    void terminatingPodsAreRemovedFromANodeThatIsOutOfServiceAndNotReady() {
        createPod("going", "nodeName: a");
        createPod("staying", "nodeName: a");
        delete(ApiKind.POD, "going");
        setTaints("a", "{key: node.kubernetes.io/out-of-service, effect: NoSchedule}");
        assertThat(names(ApiKind.POD)).hasSize(2);

        post("a", "Ready", "False");

        assertThat(names(ApiKind.POD)).containsExactly("staying");
    }

    @Test
    void ofTooManyTerminatedPodsTheEvictedAndThenTheOldestAreDeleted() {
        for (String name : List.of("oldest", "old", "evicted", "new", "running")) {
            createPod(name, "nodeName: a");
            advanceSeconds(1);
        }
        patchStatus(ApiKind.POD, "oldest", "phase: Succeeded");
        patchStatus(ApiKind.POD, "old", "phase: Failed");
        patchStatus(ApiKind.POD, "evicted", "{phase: Failed, reason: Evicted}");
        assertThat(names(ApiKind.POD)).contains("oldest").doesNotContain("evicted");

        patchStatus(ApiKind.POD, "new", "phase: Succeeded");

        assertThat(names(ApiKind.POD)).containsExactly("new", "old", "running");
    }
}
