package io.leme.controllers.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.controllers.Refusals;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The scheduler with refused requests, unreadable objects and a wrong clock.
class SchedulerFaultsTest extends SchedulerFixture {
    @Test
    void aRefusedVictimHoldsUpNoOtherAndTheirRoomStaysReserved() {
        node("a", "", "cpu: 2, pods: 9");
        pod("guarded", requests("cpu: 1") + "priority: 1");
        pod("low", requests("cpu: 1"));
        intercept(Refusals.of(ApiRequest.Delete.class, ApiKind.POD, "guarded"));

        pod("urgent", requests("cpu: 2") + "priority: 9");
        assertThat(get(ApiKind.POD, "low").isTerminating()).isTrue();
        removePod("low");
        pod("successor", requests("cpu: 1"));
        advanceSeconds(30);

        assertThat(nodeOf("successor")).isEmpty();
    }

    @Test
    void aRefusedBindingIsRetriedAlthoughTheClockWasSetBack() {
        node("a", "");
        intercept(Refusals.of(ApiRequest.Post.class, ApiKind.POD, "first"));
        pod("first", "");
        pod("second", "");
        assertThat(nodesOfAllPods()).containsExactly("", "a");
        intercept(_ -> {});

        stepTimeOfDay(Duration.ofDays(-365));
        advanceSeconds(1);

        assertThat(nodeOf("first")).isEqualTo("a");
    }

    @Test
    void nothingIsPreemptedWhileABudgetIsUnreadable() {
        node("a", "", "cpu: 1, pods: 9");
        pod("low", requests("cpu: 1"));
        create(ApiKind.DISRUPTION_BUDGET, "{metadata: {name: b}, spec: {}}");
        Runnable repair = damage(ApiKind.DISRUPTION_BUDGET, "b");

        pod("urgent", requests("cpu: 1") + "priority: 9");
        pod("small", "");
        assertThat(get(ApiKind.POD, "low").isTerminating()).isFalse();
        assertThat(nodeOf("small")).isEqualTo("a");

        repair.run();
        advanceSeconds(10);
        assertThat(get(ApiKind.POD, "low").isTerminating()).isTrue();
    }

    @Test
    void anUnreadablePodKeepsItsRoomAndHoldsUpNoOther() {
        node("a", "", "pods: 2");
        pod("damaged", "");
        damage(ApiKind.POD, "damaged");

        pod("second", "");
        pod("third", "");

        assertThat(List.of(nodeOf("second"), nodeOf("third"))).containsExactly("a", "");
    }
}
