package io.leme.controllers.daemonset;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.controllers.informer.ControllerContext;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

class DaemonRolloutTest extends DaemonSetFixture {
    private static final String SURGE =
            "updateStrategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}";

    @Test
    void anUpdateKeepsToMaxUnavailableAlsoAcrossARestart() {
        ControllerContext first =
                startWithSet("updateStrategy: {rollingUpdate: {maxUnavailable: 34%}}");
        makeReady();

        setImage("v2");
        first.close();
        run(DaemonSetController::register);
        assertThat(pods()).isEqualTo("a:v2 b:v2 c:v1");
        assertThat(status("updatedNumberScheduled")).isEqualTo(2);

        setReady(podOn("a").name(), true);
        assertThat(pods()).isEqualTo("a:v2 b:v2 c:v2");
    }

    @Test
    void withoutSurgeAPodIsGoneBeforeItsSuccessorIsCreated() {
        startWithSet("{}");
        makeReady();
        bind(podOn("a").name(), "a");

        setImage("v2");
        assertThat(pods()).isEqualTo("a:v1 b:v1 c:v1");
        admin.deleteNow(podOn("a"));
        settle();

        assertThat(pods()).isEqualTo("a:v2 b:v1 c:v1");
    }

    @Test
    void outdatedPodsThatAreNotAvailableAreReplacedAtOnce() {
        startWithSet("{}");
        setReady(podOn("a").name(), true);

        setImage("v2");

        assertThat(pods()).isEqualTo("a:v1 b:v2 c:v2");
    }

    @Test
    void withSurgeAPodStaysUntilItsSuccessorIsAvailable() {
        startWithSet(SURGE);
        makeReady();

        setImage("v2");
        assertThat(pods()).isEqualTo("a:v1 a:v2 b:v1 c:v1");
        makeReady();

        assertThat(pods()).isEqualTo("a:v2 b:v1 b:v2 c:v1");
        assertThat(status("numberAvailable")).isEqualTo(3);
    }

    @Test
    void withSurgeANodeThatGetsNoNewPodLosesItsOutdatedOne() {
        startWithSet(SURGE);
        makeReady();
        taint("a", "other", "NoSchedule");

        setImage("v2");

        assertThat(pods()).isEqualTo("b:v1 b:v2 c:v1");
    }

    @Test
    void anUndoKeepsThePodsOfTheEarlierTemplate() {
        startWithSet("{}");
        makeReady();
        String untouched = podOn("c").uid();
        setImage("v2");

        setImage("v1");
        makeReady();

        assertThat(pods()).isEqualTo("a:v1 b:v1 c:v1");
        assertThat(podOn("c").uid()).isEqualTo(untouched);
    }

    @Test
    void onDeleteReplacesNoPodAndRevisionsInUseOutliveTheHistoryLimit() {
        startWithSet("{revisionHistoryLimit: 1, updateStrategy: {type: OnDelete}}");

        List.of("v2", "v3").forEach(this::setImage);

        assertThat(pods()).isEqualTo("a:v1 b:v1 c:v1");
        assertThat(list(ApiKind.CONTROLLER_REVISION))
                .extracting(revision -> revision.tree().findValue("image").asText())
                .containsExactlyInAnyOrder("v1", "v3");
    }

    @Test
    void aSetAtRestCausesNoRequest() {
        startWithSet("{}");
        setReady(podOn("a").name(), true);
        List<ApiRequest> requests = recordRequests();

        run(DaemonSetController::register);

        assertThat(requests).isEmpty();
    }
}
