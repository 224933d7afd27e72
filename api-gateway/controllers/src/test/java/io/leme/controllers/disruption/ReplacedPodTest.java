package io.leme.controllers.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.controllers.ClusterFixture;
import io.leme.controllers.informer.ControllerContext;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.meta.KubernetesTime;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The pod of a StatefulSet returns under its name, possibly before the budget is synced.
class ReplacedPodTest extends ClusterFixture {
    private static final ApiKind BUDGET = ApiKind.DISRUPTION_BUDGET;

    private ControllerContext running;

    @BeforeEach
    void start() {
        running = run(DisruptionController::register);
        createReadyPod();
        create(BUDGET, "{metadata: {name: budget}, spec: {minAvailable: 0, selector: {}}}");
    }

    @Test
    void aPodThatIsReplacedInTheSecondOfItsEvictionIsHealthy() {
        grantEviction();
        failRequests("not now", request -> request.kind().equals(BUDGET));
        replacePod();
        intercept(_ -> {});
        advanceSeconds(1);
        assertThat(allowed()).isEqualTo(1);

        grantEviction();
        assertThat(allowed()).isZero();
    }

    @Test
    void aPodThatIsReplacedWhileTheControllerIsStoppedIsHealthyAfterTheTimeout() {
        grantEviction();
        running.close();
        advanceSeconds(1);
        replacePod();
        run(DisruptionController::register);
        assertThat(allowed()).isZero();
        advanceSeconds(120);
        assertThat(allowed()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {3600, -3600})
    void anEvictionThatAWrongClockHasDatedCountsForTwoMinutes(int error) {
        patchStatus(
                BUDGET,
                "budget",
                "disruptedPods: {db-0: '%s'}".formatted(START.plusSeconds(error)));
        advanceSeconds(119);
        assertThat(allowed()).isZero();

        advanceSeconds(1);
        assertThat(allowed()).isOne();
    }

    @Test
    void aBudgetWithAnUnreadablePodAllowsNothing() {
        running.close();
        damage(ApiKind.POD, "db-0");
        run(DisruptionController::register);
        assertThat(allowed()).isZero();
    }

    @Test
    void anEvictionReplacesTheReasonOfAnEarlierDisruption() {
        patch(ApiKind.POD, "db-0", "metadata: {finalizers: [example.com/hold]}");
        patchStatus(
                ApiKind.POD,
                "db-0",
                "conditions: [{type: DisruptionTarget, status: 'True', reason: Other}]");
        admin.send(
                new ApiRequest.Post(
                        ApiKind.POD,
                        get(ApiKind.POD, "db-0").key(),
                        "eviction",
                        yaml("metadata: {name: db-0}")));

        assertThat(get(ApiKind.POD, "db-0").condition("DisruptionTarget").reason())
                .isEqualTo("EvictionByEvictionAPI");
    }

    private void grantEviction() {
        String now = KubernetesTime.seconds(clock.instant());
        patchStatus(BUDGET, "budget", "disruptedPods: {db-0: '%s'}".formatted(now));
    }

    private void replacePod() {
        admin.deleteNow(get(ApiKind.POD, "db-0"));
        createReadyPod();
    }

    private void createReadyPod() {
        create(ApiKind.POD, "{metadata: {name: db-0}, spec: {containers: [{name: c, image: i}]}}");
        setReady("db-0", true);
    }

    private int allowed() {
        return get(BUDGET, "budget").status().path("disruptionsAllowed").asInt();
    }
}
