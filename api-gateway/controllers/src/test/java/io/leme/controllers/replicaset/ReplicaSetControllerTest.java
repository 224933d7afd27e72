package io.leme.controllers.replicaset;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.ClusterFixture;
import io.leme.controllers.informer.ControllerContext;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.StatusReason;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ReplicaSetControllerTest extends ClusterFixture {
    private static final ApiKind POD = ApiKind.POD;
    private static final ApiKind SET = ApiKind.REPLICA_SET;
    private static final String TEMPLATE =
            "{metadata: {labels: {app: web, tier: a}}, spec: {containers: [{name: c, image: i}]}}";

    private ControllerContext running;

    @BeforeEach
    void start() {
        running = run(ReplicaSetController::register);
    }

    @Test
    void aSetCreatesItsPodsAndCountsThem() {
        createSet(2);
        String first = names(POD).getFirst();
        setReady(first, true);

        assertThat(list(POD)).hasSize(2).allMatch(pod -> pod.isControlledBy(get(SET, "web")));
        assertThat(get(SET, "web").status())
                .isEqualTo(
                        yaml(
                                """
                                {replicas: 2, fullyLabeledReplicas: 2, readyReplicas: 1,
                                 availableReplicas: 1, terminatingReplicas: 0,
                                 observedGeneration: 1}
                                """));
        assertThat(events("web")).contains("SuccessfulCreate: Created pod: " + first);
    }

    @Test
    void aReplicationControllerDoesTheSameWithoutCountingTerminatingPods() {
        run(ReplicaSetController::registerForReplicationControllers);
        create(
                ApiKind.REPLICATION_CONTROLLER,
                "{metadata: {name: web}, spec: {replicas: 1, selector: {app: web}, template: %s}}"
                        .formatted(TEMPLATE));
        createPod("other", "app: db");

        assertThat(list(POD)).filteredOn(pod -> pod.controller().isPresent()).hasSize(1);
        assertThat(get(ApiKind.REPLICATION_CONTROLLER, "web").status())
                .isEqualTo(yaml("{replicas: 1, fullyLabeledReplicas: 1, observedGeneration: 1}"));
    }

    @Test
    void failedAndTerminatingPodsAreReplaced() {
        createSet(2);
        List<String> first = names(POD);
        patchStatus(POD, first.get(0), "phase: Failed");
        bind(first.get(1), "node");
        delete(POD, first.get(1));

        assertThat(list(POD)).hasSize(4);
        assertThat(count("replicas")).isEqualTo(2);
        assertThat(count("terminatingReplicas")).isEqualTo(1);
    }

    @Test
    void podsThatFailAtOnceAreReplacedAtABoundedRate() {
        createSet(1);
        for (int i = 0; i < 20; i++) {
            patchStatus(POD, activePods().getFirst(), "phase: Failed");
        }
        assertThat(activePods()).isEmpty();

        advanceSeconds(1);
        assertThat(activePods()).hasSize(1);
    }

    @Test
    void anOrphanIsAdoptedAndAPodWithOtherLabelsIsReleased() {
        createPod("stray", "app: web");
        createSet(1);
        assertThat(names(POD)).containsExactly("stray");
        assertThat(count("fullyLabeledReplicas")).isZero();

        patch(POD, "stray", "metadata: {labels: {app: debug}}");
        assertThat(get(POD, "stray").controller()).isEmpty();
        assertThat(names(POD)).hasSize(2);

        patch(POD, "stray", "metadata: {labels: {app: web}}");
        assertThat(names(POD)).hasSize(1);
    }

    @Test
    void aPodBecomesAvailableAfterMinReadySeconds() {
        createSet(1);
        patch(SET, "web", "spec: {minReadySeconds: 10}");
        setReady(names(POD).getFirst(), true);

        advanceSeconds(9);
        assertThat(count("availableReplicas")).isZero();
        advanceSeconds(1);
        assertThat(count("availableReplicas")).isEqualTo(1);
    }

    @Test
    void podsAreDeletedFromTheLeastToTheMostValuable() {
        List<String> order =
                List.of("unscheduled", "pending", "unready", "cheap", "young", "restarted", "old");
        order.forEach(name -> createPod(name, "app: web"));
        order.stream().skip(1).forEach(name -> bind(name, "node-" + name));
        setReady("unready", false);
        List.of("cheap", "restarted", "old").forEach(name -> setReady(name, true));
        patch(
                POD,
                "cheap",
                "metadata: {annotations: {controller.kubernetes.io/pod-deletion-cost: '-1'}}");
        patchStatus(POD, "restarted", "containerStatuses: [{name: c, restartCount: 2}]");
        advanceSeconds(100);
        setReady("young", true);
        createSet(order.size());

        for (int gone = 1; gone < order.size(); gone++) {
            patch(SET, "web", "spec: {replicas: %d}".formatted(order.size() - gone));
            assertThat(activePods())
                    .containsExactlyInAnyOrderElementsOf(order.subList(gone, order.size()));
        }
    }

    @Test
    void podsOfADeploymentThatShareANodeAreDeletedFirst() {
        List<String> pods = List.of("a", "b", "c", "d", "e", "f");
        pods.forEach(name -> createPod(name, "app: web"));
        pods.forEach(name -> bind(name, name.equals("d") ? "c" : name));
        createSet(6);
        patch(
                SET,
                "web",
                """
                metadata:
                  ownerReferences:
                  - {apiVersion: apps/v1, kind: Deployment, name: web, uid: u, controller: true}
                spec: {replicas: 5}
                """);

        assertThat(activePods()).hasSize(5).contains("a", "b", "e", "f");
    }

    @Test
    void aRefusedCreationIsReportedAndRetriedWithOneRequest() {
        var attempts = new AtomicInteger();
        intercept(request -> {
            if (request instanceof ApiRequest.Create && request.kind().equals(POD)) {
                throw ApiErrors.of(
                        StatusReason.FORBIDDEN, "no quota " + attempts.incrementAndGet());
            }
        });
        createSet(10);

        JsonNode failure = get(SET, "web").condition("ReplicaFailure").json();
        assertThat(failure.path("reason").asText()).isEqualTo("FailedCreate");
        assertThat(failure.path("message").asText()).isEqualTo("no quota 1");
        assertThat(attempts).hasValue(2);

        intercept(_ -> {});
        advanceSeconds(1);
        assertThat(list(POD)).hasSize(10);
        assertThat(get(SET, "web").status().has("conditions")).isFalse();
    }

    @Test
    void aRestartInTheMiddleOfTheCreationsDoublesNoPod() {
        var creations = new AtomicInteger();
        failRequests(
                "killed", request -> request.kind().equals(POD) && creations.incrementAndGet() > 3);
        createSet(8);
        running.close();
        List<String> before = names(POD);
        intercept(_ -> {});

        run(ReplicaSetController::register);

        assertThat(before).hasSize(3);
        assertThat(names(POD)).hasSize(8).containsAll(before);
    }

    @Test
    @Tag("slow")
    void aLargeSetIsFilledInSeveralSyncsAndCollectsChanges() {
        List<Integer> reported = new CopyOnWriteArrayList<>();
        intercept(request -> {
            if (request instanceof ApiRequest.Update update && request.kind().equals(SET)) {
                reported.add(update.object().at("/status/replicas").asInt());
            }
        });
        createSet(501);
        assertThat(reported).containsExactly(500, 501);

        names(POD).stream().limit(2).forEach(pod -> setReady(pod, true));
        advance(Duration.ofMillis(20));
        assertThat(count("readyReplicas")).isEqualTo(2);
        assertThat(reported).hasSize(3);
    }

    @Test
    void aSetThatIsBeingDeletedCreatesNoPods() {
        createSet(1);
        patch(SET, "web", "metadata: {finalizers: [example.com/hold]}");
        delete(SET, "web");
        delete(POD, names(POD).getFirst());

        assertThat(list(POD)).isEmpty();
        assertThat(count("replicas")).isZero();
    }

    private void createSet(int replicas) {
        create(
                SET,
                """
                metadata: {name: web}
                spec: {replicas: %d, selector: {matchLabels: {app: web}}, template: %s}
                """
                        .formatted(replicas, TEMPLATE));
    }

    private void createPod(String name, String labels) {
        create(
                POD,
                "{metadata: {name: %s, labels: {%s}}, spec: {containers: [{name: c, image: i}]}}"
                        .formatted(name, labels));
    }

    private List<String> activePods() {
        return names(POD, each -> each.asPod().isActive());
    }

    private int count(String field) {
        return get(SET, "web").status().path(field).asInt();
    }
}
