package io.leme.controllers.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.controllers.ClusterFixture;
import io.leme.machinery.apiclient.ApiKind;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Cluster time may skip minutes between two writes of one eviction.
class EvictionInFastTimeTest extends ClusterFixture {
    private static final ApiKind BUDGET = ApiKind.DISRUPTION_BUDGET;

    @BeforeEach
    void start() {
        run(DisruptionController::register);
        create(ApiKind.POD, "{metadata: {name: a}, spec: {containers: [{name: c, image: i}]}}");
        setReady("a", true);
    }

    @Test
    void aGrantedEvictionCountsUntilSomeWallTimeHasPassed() {
        create(BUDGET, "{metadata: {name: budget}, spec: {minAvailable: 0, selector: {}}}");
        patchStatus(BUDGET, "budget", "disruptedPods: {a: '%s'}".formatted(START));

        skipAnHour();
        assertThat(get(BUDGET, "budget").status().path("disruptionsAllowed").asInt()).isZero();
        assertThat(events("a")).isEmpty();

        advanceSeconds(5);
        assertThat(get(BUDGET, "budget").status().path("disruptionsAllowed").asInt()).isOne();
    }

    @Test
    void aDisruptionTargetStaysUntilSomeWallTimeHasPassed() {
        patchStatus(
                ApiKind.POD,
                "a",
                "conditions: [{type: DisruptionTarget, status: 'True', lastTransitionTime: '%s'}]"
                        .formatted(START));

        skipAnHour();
        assertThat(get(ApiKind.POD, "a").condition("DisruptionTarget").isTrue()).isTrue();

        advanceSeconds(5);
        assertThat(get(ApiKind.POD, "a").condition("DisruptionTarget").isTrue()).isFalse();
    }

    private void skipAnHour() {
        clock.skip(Duration.ofHours(1));
        settle();
    }
}
