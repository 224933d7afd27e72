package io.leme.controllers.daemonset;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.controllers.Refusals;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// DaemonSets with refused requests, missing nodes and a wrong clock.
class DaemonFaultsTest extends DaemonSetFixture {
    @Test
    void aNodeWhosePodIsRefusedHoldsUpNoOther() {
        intercept(Refusals.of(ApiRequest.Create.class, ApiKind.POD, "[\"a\"]"));

        startWithSet("{}");

        assertThat(pods()).isEqualTo("b:v1 c:v1");
    }

    @Test
    void aRolloutGetsPastAPodWhoseDeletionIsRefused() {
        startWithSet("{}");
        makeReady();
        intercept(Refusals.of(ApiRequest.Delete.class, ApiKind.POD, podOn("a").name()));

        setImage("v2");
        advance(Duration.ofMinutes(30));
        makeReady();
        advance(Duration.ofMinutes(30));

        assertThat(pods()).isEqualTo("a:v1 b:v2 c:v2");
    }

    @Test
    void refusedDeletionsDoNotLengthenTheBackoffOfAFailedPod() {
        startWithSet("{}");
        intercept(Refusals.of(ApiRequest.Delete.class, ApiKind.POD, podOn("a").name()));
        patchStatus(ApiKind.POD, podOn("a").name(), "phase: Failed");
        advance(Duration.ofMinutes(5));

        intercept(_ -> {});
        advance(Duration.ofMinutes(1));

        assertThat(podOn("a").asPod().isTerminal()).isFalse();
    }

    @Test
    void anUnavailablePodOfADeletedNodeCountsAgainstTheLimit() {
        startWithSet("{}");
        makeReady();
        bind(podOn("c").name(), "c");
        setReady(podOn("c").name(), false);
        delete(ApiKind.NODE, "c");

        setImage("v2");

        assertThat(pods()).isEqualTo("a:v1 b:v1 c:v1");
    }

    @Test
    void anUnreadableNodeKeepsItsPodAndHoldsUpNoOther() {
        startWithSet("{}");
        damage(ApiKind.NODE, "a");

        createNode("d");

        assertThat(pods()).isEqualTo("a:v1 b:v1 c:v1 d:v1");
    }

    @ParameterizedTest
    @ValueSource(ints = {365, -365})
    void aStepOfTheClockDoesNotMoveTheBackoff(int days) {
        startWithSet("{}");
        patchStatus(ApiKind.POD, podOn("a").name(), "phase: Failed");
        patchStatus(ApiKind.POD, podOn("a").name(), "phase: Failed");

        stepTimeOfDay(Duration.ofDays(days));
        assertThat(podOn("a").asPod().isTerminal()).isTrue();
        advanceSeconds(1);
        assertThat(podOn("a").asPod().isTerminal()).isFalse();
    }
}
