package io.leme.controllers.statefulset;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.controllers.informer.ControllerContext;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

class StatefulSetUpdateTest extends StatefulSetFixture {
    @Test
    void aRollingUpdateGoesDownOnePodAtATimeAndSurvivesARestart() {
        ControllerContext first = start();
        createSet("{replicas: 3, podManagementPolicy: Parallel}");
        makeAllReady();

        setImage("v2");
        assertThat(images()).containsExactly("v1", "v1", "v2");
        assertThat(status().get("currentRevision")).isNotEqualTo(status().get("updateRevision"));
        first.close();
        start();
        assertThat(images()).containsExactly("v1", "v1", "v2");
        setReady("web-2", true);
        assertThat(images()).containsExactly("v1", "v2", "v2");
        makeAllReady();

        assertThat(status().get("currentRevision")).isEqualTo(status().get("updateRevision"));
        assertThat(status().path("currentReplicas").asInt()).isEqualTo(3);
    }

    @Test
    void aRollingUpdateLeavesAsManyPodsUnavailableAsAllowed() {
        startWithReadySet(
                "{replicas: 5, podManagementPolicy: Parallel,"
                        + " updateStrategy: {rollingUpdate: {maxUnavailable: 50%}}}");

        setImage("v2");
        assertThat(images()).containsExactly("v1", "v1", "v1", "v2", "v2");
        setReady("web-3", true);
        assertThat(images()).containsExactly("v1", "v1", "v2", "v2", "v2");
        setReady("web-0", false);
        assertThat(images()).containsExactly("v2", "v1", "v2", "v2", "v2");
    }

    @Test
    void podsBelowThePartitionKeepTheCurrentRevisionAlsoWhenTheyAreCreatedAgain() {
        startWithReadySet("{replicas: 3, updateStrategy: {rollingUpdate: {partition: 2}}}");
        setImage("v2");
        makeAllReady();

        delete(ApiKind.POD, "web-0");

        assertThat(images()).containsExactly("v1", "v1", "v2");
        assertThat(status().path("updatedReplicas").asInt()).isOne();
    }

    @Test
    void aRollingUpdateWithoutParametersEnds() {
        startWithReadySet("{replicas: 2, updateStrategy: {type: RollingUpdate}}");

        setImage("v2");
        makeAllReady();

        assertThat(images()).containsExactly("v2", "v2");
    }

    @Test
    void onDeleteUpdatesOnlyPodsThatAreDeleted() {
        startWithReadySet("{replicas: 2, updateStrategy: {type: OnDelete}}");
        setImage("v2");

        delete(ApiKind.POD, "web-0");
        makeAllReady();

        assertThat(images()).containsExactly("v2", "v1");
    }

    @Test
    void theHistoryLimitSparesRevisionsInUse() {
        startWithReadySet("{revisionHistoryLimit: 1, updateStrategy: {type: OnDelete}}");

        List.of("v2", "v3", "v4").forEach(this::setImage);

        assertThat(list(ApiKind.CONTROLLER_REVISION))
                .extracting(revision -> revision.tree().findValue("image").asText())
                .containsExactlyInAnyOrder("v1", "v3", "v4");
    }

    @Test
    void aSetAtRestCausesNoRequest() {
        startWithReadySet("replicas: 2");
        List<ApiRequest> requests = recordRequests();

        start();

        assertThat(requests).isEmpty();
    }
}
