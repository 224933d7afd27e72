package io.leme.controllers.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.StatusReason;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class DeploymentControllerTest extends DeploymentFixture {
    private static final ApiKind DEPLOYMENT = ApiKind.DEPLOYMENT;
    private static final ApiKind SET = ApiKind.REPLICA_SET;
    private static final ApiKind POD = ApiKind.POD;

    @Test
    void aNewDeploymentBecomesAvailable() {
        deploy("replicas: 3");
        assertThat(reason("Available")).isEqualTo("MinimumReplicasUnavailable");
        makeAllReady();

        KubeObject set = setOf("v1");
        assertThat(set.name())
                .matches("web-[4-9bcdf]{1,10}")
                .endsWith(set.label("pod-template-hash"));
        assertThat(set.meta().annotations())
                .containsOnly(
                        Map.entry(RevisionAnnotations.REVISION, "1"),
                        Map.entry(RevisionAnnotations.DESIRED_REPLICAS, "3"),
                        Map.entry(RevisionAnnotations.MAX_REPLICAS, "4"));
        assertThat(web().annotation(RevisionAnnotations.REVISION)).contains("1");
        assertThat(web().generation()).isEqualTo(1);
        assertThat(web().copy().withObjectProperty("status").<JsonNode>without("conditions"))
                .isEqualTo(
                        yaml(
                                """
                                {observedGeneration: 1, replicas: 3, updatedReplicas: 3,
                                 readyReplicas: 3, availableReplicas: 3, terminatingReplicas: 0}
                                """));
        assertThat(reason("Available")).isEqualTo("MinimumReplicasAvailable");
        assertThat(reason("Progressing")).isEqualTo("NewReplicaSetAvailable");
    }

    @Test
    void aRollingUpdateReplacesOnePodAfterTheOther() {
        deployReady("replicas: 2");
        setImage("v2");
        assertThat(sizes()).isEqualTo("v1=2 v2=1");
        makeAllReady();

        assertThat(events("web"))
                .map(event ->
                        event.replace(setOf("v1").name(), "v1").replace(setOf("v2").name(), "v2"))
                .containsExactly(
                        "ScalingReplicaSet: Scaled up replica set v1 from 0 to 2",
                        "ScalingReplicaSet: Scaled up replica set v2 from 0 to 1",
                        "ScalingReplicaSet: Scaled down replica set v1 from 2 to 1",
                        "ScalingReplicaSet: Scaled up replica set v2 from 1 to 2",
                        "ScalingReplicaSet: Scaled down replica set v1 from 1 to 0");
        assertThat(reason("Progressing")).isEqualTo("NewReplicaSetAvailable");
    }

    @Test
    void aRolloutOverAStuckOneGivesUpItsUnavailablePodsFirst() {
        deployReady("replicas: 4");
        setImage("v2");
        assertThat(sizes()).isEqualTo("v1=3 v2=2");

        setImage("v3");
        assertThat(sizes()).isEqualTo("v1=3 v2=0 v3=2");
    }

    @Test
    void aRolloutProceedsIfBothPercentagesRoundToZero() {
        deployReady("replicas: 2, strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 10%}}");
        setImage("v2");

        assertThat(sizes()).isEqualTo("v1=1 v2=1");
    }

    @Test
    void scalingDuringARolloutKeepsTheProportions() {
        deployReady("replicas: 10, strategy: {rollingUpdate: {maxSurge: 3, maxUnavailable: 2}}");
        setImage("v2");
        assertThat(sizes()).isEqualTo("v1=8 v2=5");

        patch(DEPLOYMENT, "web", "spec: {replicas: 15}");
        assertThat(sizes()).isEqualTo("v1=11 v2=7");
        patch(DEPLOYMENT, "web", "spec: {replicas: 0}");
        assertThat(sizes()).isEqualTo("v1=0 v2=0");
        patch(DEPLOYMENT, "web", "spec: {replicas: 2}");
        assertThat(sizes()).isEqualTo("v1=0 v2=2");
    }

    @Test
    void recreateWaitsUntilTheOldPodsAreGone() {
        deployReady("replicas: 1, strategy: {type: Recreate}");
        String old = names(POD).getFirst();
        bind(old, "node");
        setImage("v2");
        assertThat(sizes()).isEqualTo("v1=0");
        assertThat(web().status().path("terminatingReplicas").asInt()).isEqualTo(1);

        removePod(old);
        assertThat(sizes()).isEqualTo("v1=0 v2=1");
    }

    @Test
    void anUndoReusesTheOldReplicaSetUnderANewNumber() {
        deployReady("replicas: 1");
        patch(DEPLOYMENT, "web", "metadata: {annotations: {kubernetes.io/change-cause: first}}");
        for (String image : List.of("v2", "v1", "v2", "v1")) {
            setImage(image);
            makeAllReady();
        }

        assertThat(sizes()).isEqualTo("v1=1 v2=0");
        assertThat(setOf("v1").meta().annotations())
                .containsEntry(RevisionAnnotations.REVISION, "5")
                .containsEntry("deployment.kubernetes.io/revision-history", "1,3")
                .containsEntry("kubernetes.io/change-cause", "first");
        assertThat(web().annotation(RevisionAnnotations.REVISION)).contains("5");
    }

    @Test
    void revisionsBeyondTheHistoryLimitAreDeletedWhenTheRolloutIsComplete() {
        deployReady("replicas: 1, revisionHistoryLimit: 1");
        setImage("v2");
        setImage("v3");
        assertThat(list(SET)).hasSize(3);

        makeAllReady();
        assertThat(sizes()).isEqualTo("v2=0 v3=1");
    }

    @Test
    void aPausedDeploymentScalesButNeitherRollsNorTimesOut() {
        deployReady("replicas: 1");
        patch(DEPLOYMENT, "web", "spec: {paused: true, replicas: 2}");
        setImage("v2");
        advanceSeconds(1000);
        assertThat(sizes()).isEqualTo("v1=2");
        assertThat(reason("Progressing")).isEqualTo("DeploymentPaused");

        patch(DEPLOYMENT, "web", "spec: {paused: false}");
        assertThat(web().condition("Progressing").isTrue()).isTrue();
        makeAllReady();
        assertThat(sizes()).isEqualTo("v1=0 v2=2");
    }

    @Test
    void theDeadlineCountsFromTheLastProgressAlsoAcrossARestart() {
        deploy("replicas: 2, progressDeadlineSeconds: 60");
        advanceSeconds(30);
        setReady(names(POD).getFirst(), true);
        advanceSeconds(30);
        restart();
        advanceSeconds(29);
        assertThat(reason("Progressing")).isEqualTo("ReplicaSetUpdated");
        advanceSeconds(1);
        assertThat(reason("Progressing")).isEqualTo("ProgressDeadlineExceeded");

        makeAllReady();
        setReady(names(POD).getFirst(), false);
        advanceSeconds(1000);
        assertThat(reason("Progressing")).isEqualTo("NewReplicaSetAvailable");
    }

    @Test
    void aReplicaSetWithTheSameTemplateIsTakenOverWhateverItsHash() {
        createSet("web-abc", "web", "v1");
        List<String> pods = names(POD);
        deploy("replicas: 1, minReadySeconds: 5");

        assertThat(names(SET)).containsExactly("web-abc");
        assertThat(setOf("v1").isControlledBy(web())).isTrue();
        assertThat(setOf("v1").spec().path("minReadySeconds").asInt()).isEqualTo(5);
        assertThat(names(POD)).isEqualTo(pods);
    }

    @Test
    void aNameThatIsTakenRaisesTheCollisionCount() {
        running.close();
        deploy("replicas: 1");
        createSet(ObjectMeta.of(RevisionTemplates.newReplicaSet(web())).name(), "db", "other");
        restart();

        assertThat(web().status().path("collisionCount").asInt()).isEqualTo(1);
        assertThat(sizes()).isEqualTo("other=1 v1=1");
    }

    @Test
    void refusedReplicaSetsAndPodsShowInTheConditions() {
        refuseCreationOf(SET);
        deploy("replicas: 1");
        assertThat(reason("Progressing")).isEqualTo("ReplicaSetCreateError");
        assertThat(events("web").getFirst()).contains("Failed to create new replica set \"web-");

        refuseCreationOf(POD);
        advanceSeconds(1);
        assertThat(reason("ReplicaFailure")).isEqualTo("FailedCreate");

        intercept(_ -> {});
        advanceSeconds(5);
        assertThat(reason("ReplicaFailure")).isEmpty();
    }

    @Test
    void aRestartInARolloutWritesNothingAndGoesOn() {
        deployReady("replicas: 4");
        setImage("v2");
        List<ApiRequest> requests = recordRequests();
        restart();
        assertThat(requests).isEmpty();

        makeAllReady();
        assertThat(sizes()).isEqualTo("v1=0 v2=4");
    }

    private void deployReady(String fields) {
        deploy(fields);
        makeAllReady();
    }

    private void createSet(String name, String app, String image) {
        String labels = "{app: %s, pod-template-hash: abc}".formatted(app);
        create(
                SET,
                """
                metadata: {name: %s, labels: %s}
                spec: {selector: {matchLabels: %s},
                  template: {metadata: {labels: %s}, spec: {containers: [{name: c, image: %s}]}}}
                """
                        .formatted(name, labels, labels, labels, image));
    }

    private void restart() {
        running.close();
        running = run(DeploymentController::register);
    }

    private void refuseCreationOf(ApiKind kind) {
        intercept(request -> {
            if (request instanceof ApiRequest.Create && request.kind().equals(kind)) {
                throw ApiErrors.of(StatusReason.FORBIDDEN, "no quota");
            }
        });
    }

    private String reason(String condition) {
        return web().condition(condition).reason();
    }

    private KubeObject setOf(String image) {
        return list(SET).stream().filter(set -> imageOf(set).equals(image)).findAny().orElseThrow();
    }

    private String sizes() {
        return list(SET).stream()
                .map(set -> imageOf(set) + "=" + set.spec().path("replicas"))
                .sorted()
                .collect(Collectors.joining(" "));
    }

    private static String imageOf(KubeObject set) {
        return set.spec().at("/template/spec/containers/0/image").asText();
    }
}
