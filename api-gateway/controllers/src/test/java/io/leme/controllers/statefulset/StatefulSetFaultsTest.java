package io.leme.controllers.statefulset;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.controllers.Refusals;
import io.leme.controllers.config.GatewayFacilities;
import io.leme.controllers.informer.ControllerContext;
import io.leme.machinery.apiclient.AggregatedApis;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.OwnerReference;
import io.leme.machinery.meta.release.FeatureGate;
import io.leme.machinery.meta.release.Features;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Which pods and claims a set gives up when pods are unhealthy, requests are refused or its spec
/// is taken back.
class StatefulSetFaultsTest extends StatefulSetFixture {
    private static final String POLICY = "persistentVolumeClaimRetentionPolicy: ";
    private static final String DELETING = POLICY + "{whenScaled: Delete}";
    private static final String PARALLEL = "replicas: 3, podManagementPolicy: Parallel";

    @ParameterizedTest
    @ValueSource(strings = {"{replicas: 3}", "{" + POLICY + "{whenScaled: Retain}}"})
    void claimsAreSavedAlsoBehindAnUnreadyPod(String regret) {
        startWithReadySet("{replicas: 3, " + DELETING + "}");
        bind("web-2", "n");
        changeSpec("{replicas: 1}");
        assertThat(claimOwners()).containsExactly("", "web-1", "web-2");
        setReady("web-0", false);

        changeSpec(regret);

        assertThat(claimOwners()).containsOnly("");
    }

    @Test
    void aScaleDownThatTheServerHasTakenBackCondemnsNoClaim() {
        startWithReadySet("{replicas: 2, " + DELETING + "}");
        String uid = get(ApiKind.POD, "web-1").uid();
        intercept(request -> {
            if (request instanceof ApiRequest.Get) {
                admin.patch(get(ApiKind.STATEFUL_SET, "web"), "", yaml("spec: {replicas: 2}"));
            }
        });

        changeSpec("{replicas: 1}");

        assertThat(claimOwners()).containsOnly("");
        assertThat(get(ApiKind.POD, "web-1").uid()).isEqualTo(uid);
    }

    @ParameterizedTest
    @ValueSource(strings = {"pod refused", "claim refused", "claim unreadable"})
    void onePodHoldsUpNoOtherInAParallelScaleDown(String fault) {
        startWithReadySet("{" + PARALLEL + ", " + DELETING + "}");
        switch (fault) {
            case "pod refused" ->
                    intercept(Refusals.of(ApiRequest.Delete.class, ApiKind.POD, "web-2"));
            case "claim refused" ->
                    intercept(Refusals.of(ApiRequest.Update.class, ApiKind.VOLUME_CLAIM, "web-2"));
            default -> damage(ApiKind.VOLUME_CLAIM, "data-web-2");
        }

        changeSpec("{replicas: 0}");

        assertThat(names(ApiKind.POD)).containsExactly("web-2");
    }

    @Test
    void aRefusedPodHoldsUpNoOtherAndItsClaimGoesWithTheSet() {
        intercept(Refusals.of(ApiRequest.Create.class, ApiKind.POD, "web-0"));

        startWithReadySet("{" + PARALLEL + ", " + POLICY + "{whenDeleted: Delete}}");

        assertThat(names(ApiKind.POD)).containsExactly("web-1", "web-2");
        assertThat(claimOwners()).containsExactly("web", "web", "web");
    }

    @Test
    void aSetWhosePodsAreAllRefusedGetsOnlyItsFirstClaim() {
        failRequests(
                "down",
                request ->
                        request instanceof ApiRequest.Create && request.kind().equals(ApiKind.POD));
        start();

        createSet("{" + PARALLEL + "}");
        advanceSeconds(10);

        assertThat(names(ApiKind.VOLUME_CLAIM)).containsExactly("data-web-0");
    }

    @Test
    void aParallelSetGivesUpNothingWhileItCannotCreateAPod() {
        startWithReadySet("{" + PARALLEL + ", " + DELETING + "}");
        patch(ApiKind.VOLUME_CLAIM, "data-web-0", "metadata: {finalizers: [example.com/hold]}");
        delete(ApiKind.VOLUME_CLAIM, "data-web-0");
        delete(ApiKind.POD, "web-0");

        changeSpec("{replicas: 1}");

        assertThat(names(ApiKind.POD)).containsExactly("web-1", "web-2");
        assertThat(claimOwners()).containsOnly("");
    }

    @Test
    void anAdoptedPodWithoutTheClaimsOfTheSetIsNotReplaced() {
        create(
                ApiKind.POD,
                """
                metadata: {name: web-0, labels: {app: web}}
                spec: {containers: [{name: c, image: own}], volumes: [{name: data, emptyDir: {}}]}
                """);

        startWithReadySet("replicas: 1");

        assertThat(images()).containsExactly("own");
        assertThat(events("web")).anyMatch(event -> event.startsWith("FailedUpdate"));
    }

    @ParameterizedTest
    @CsvSource({
        "true, web-0 web-1 web-2, v2 v2 v2",
        "false, web-0 web-1 web-2, v1 v1 v2",
        "true, web-0, v2 v1 v1",
        "false, web-0, v1 v1 v2"
    })
    void unreadyPodsAreReplacedAtOnceOnlyWithTheGateForMaxUnavailable(
            boolean gate, String unready, String expected) {
        var gateway =
                new GatewayFacilities(
                        Features.STANDARD.with(FeatureGate.MAX_UNAVAILABLE_STATEFUL_SET, gate),
                        AggregatedApis.NONE,
                        shared.gateway().devices());
        run(gateway, StatefulSetController::register);
        createSet("{" + PARALLEL + "}");
        names(ApiKind.POD).forEach(pod -> setReady(pod, !unready.contains(pod)));

        setImage("v2");

        assertThat(String.join(" ", images())).isEqualTo(expected);
    }

    @Test
    void aPodThatBecameReadyInAWrongYearBecomesAvailableAfterARestart() {
        ControllerContext first = start();
        createSet("{replicas: 2, minReadySeconds: 10}");
        makeAllReady();
        first.close();
        stepTimeOfDay(Duration.ofDays(-365));

        start();
        advanceSeconds(10);

        assertThat(names(ApiKind.POD)).containsExactly("web-0", "web-1");
    }

    private List<String> claimOwners() {
        return list(ApiKind.VOLUME_CLAIM).stream()
                .map(claim -> claim.controller().map(OwnerReference::name).orElse(""))
                .toList();
    }
}
