package io.leme.controllers.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.machinery.apiclient.ApiKind;
import org.junit.jupiter.api.Test;

class NominationTest extends SchedulerFixture {

    @Test
    void aPodStaysNominatedForItsNodeWhileOtherNodesAreOnlyEquallyGood() {
        for (int i = 0; i < 4; i++) {
            node("n" + i, "", "pods: 1");
            pod("low" + i, "nodeName: n" + i);
            delete(ApiKind.POD, "low" + i);
        }
        pod("urgent", "priority: 9");
        long version = get(ApiKind.POD, "urgent").resourceVersion();

        for (int i = 0; i < 5; i++) {
            patch(ApiKind.NODE, "n0", "metadata: {labels: {round: r%d}}".formatted(i));
        }
        assertThat(get(ApiKind.POD, "urgent").resourceVersion()).isEqualTo(version);
    }

    @Test
    void aPodPreemptsElsewhereWhenItsVictimIsGoneAndItsRoomIsTaken() {
        node("a", "", "cpu: 1, pods: 9");
        node("b", "", "cpu: 1, pods: 9");
        pod("low", requests("cpu: 1") + "nodeName: a");
        pod("middle", requests("cpu: 1") + "nodeName: b\npriority: 1");
        pod("stuck", "nodeName: a");
        delete(ApiKind.POD, "stuck");
        pod("urgent", requests("cpu: 1") + "priority: 5");
        pod("intruder", requests("cpu: 1") + "nodeName: a\npriority: 9");

        removePod("low");
        assertThat(get(ApiKind.POD, "middle").isTerminating()).isTrue();
    }

    @Test
    void aPodThatWaitsForADeletedPodPreemptsWhenItsRoomIsTaken() {
        node("a", "", "pods: 2");
        pod("deleted", "");
        pod("low", "priority: 1");
        delete(ApiKind.POD, "deleted");
        pod("urgent", "priority: 5");
        assertThat(get(ApiKind.POD, "low").isTerminating()).isFalse();

        pod("intruder", "{nodeName: a, priority: 9}");
        assertThat(get(ApiKind.POD, "low").isTerminating()).isTrue();
    }

    @Test
    void aPodThatAvoidsANominatedPodIsBoundWhenThatLosesItsLabel() {
        node("a", "", "cpu: 1, pods: 9");
        pod("low", requests("cpu: 1"));
        pod("db", requests("cpu: 1") + "priority: 9");
        pod("web", required("podAntiAffinity", "db", ""));
        assertThat(nodeOf("web")).isEmpty();

        patch(ApiKind.POD, "db", "metadata: {labels: {app: other}}");
        assertThat(nodeOf("web")).isEqualTo("a");
    }
}
