package io.leme.controllers.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.controllers.Refusals;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.KubeObject;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Deployments and their ReplicaSets with refused requests and a wrong clock.
class DeploymentFaultsTest extends DeploymentFixture {

    @Test
    void aPodWhoseDeletionIsRefusedHoldsUpNoOther() {
        deploy("replicas: 4");
        List<String> pods = names(ApiKind.POD);
        pods.subList(1, 4).forEach(pod -> setReady(pod, true));
        intercept(Refusals.of(ApiRequest.Delete.class, ApiKind.POD, pods.getFirst()));

        change("replicas: 1");

        assertThat(names(ApiKind.POD)).hasSize(2).contains(pods.getFirst());
    }

    @ParameterizedTest
    @ValueSource(strings = {"first", "second"})
    void anOrphanWhoseAdoptionIsRefusedHoldsUpNoOtherAndIsNotReplaced(String refused) {
        for (String name : List.of("first", "second")) {
            create(
                    ApiKind.POD,
                    """
                    metadata: {name: %s, labels: {app: web}}
                    spec: {containers: [{name: c, image: v1}]}
                    """
                            .formatted(name));
        }
        intercept(Refusals.of(ApiRequest.Patch.class, ApiKind.POD, refused));

        createOwner(ApiKind.REPLICA_SET, "replicas: 2");

        assertThat(list(ApiKind.POD))
                .hasSize(2)
                .filteredOn(pod -> pod.controller().isEmpty())
                .map(KubeObject::name)
                .containsExactly(refused);
    }

    @Test
    void anOldRevisionWhoseDeletionIsRefusedHoldsUpNeitherOthersNorTheStatus() {
        deploy("replicas: 0, revisionHistoryLimit: 0");
        intercept(
                Refusals.of(
                        ApiRequest.Delete.class,
                        ApiKind.REPLICA_SET,
                        names(ApiKind.REPLICA_SET).getFirst()));

        setImage("v2");
        setImage("v3");

        assertThat(names(ApiKind.REPLICA_SET)).hasSize(2);
        assertThat(web().status().path("observedGeneration").asLong())
                .isEqualTo(web().generation());
    }

    @Test
    void anOldRevisionKeepsItsFinalizerOrphan() {
        deploy("replicas: 0, revisionHistoryLimit: 0");
        String old = names(ApiKind.REPLICA_SET).getFirst();
        patch(ApiKind.REPLICA_SET, old, "metadata: {finalizers: [orphan]}");

        setImage("v2");

        assertThat(get(ApiKind.REPLICA_SET, old).isTerminating()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"Pending, 1", "Unknown, 1", "Running, 1", "Failed, 2", "Succeeded, 2"})
    void recreateWaitsUntilTheOldPodHasEnded(String phase, int revisions) {
        deploy("strategy: {type: Recreate}");
        String old = names(ApiKind.POD).getFirst();
        bind(old, "n");
        setImage("v2");

        patchStatus(ApiKind.POD, old, "phase: " + phase);

        assertThat(names(ApiKind.REPLICA_SET)).hasSize(revisions);
    }

    @ParameterizedTest
    @ValueSource(ints = {365, -365})
    void aStepOfTheClockMovesNeitherAvailabilityNorTheProgressDeadline(int days) {
        deploy("replicas: 2, minReadySeconds: 10, progressDeadlineSeconds: 20");
        setReady(names(ApiKind.POD).getFirst(), true);

        stepTimeOfDay(Duration.ofDays(days));
        advanceSeconds(9);
        assertThat(web().status().path("availableReplicas").asInt()).isZero();
        advanceSeconds(1);
        assertThat(web().status().path("availableReplicas").asInt()).isOne();

        stepTimeOfDay(Duration.ofDays(days));
        advanceSeconds(19);
        assertThat(web().condition("Progressing").isTrue()).isTrue();
        advanceSeconds(1);
        assertThat(web().condition("Progressing").isTrue()).isFalse();
    }
}
