package io.leme.controllers.disruption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.ClusterFixture;
import io.leme.controllers.informer.ControllerContext;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.view.Condition;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DisruptionControllerTest extends ClusterFixture {
    private static final ApiKind BUDGET = ApiKind.DISRUPTION_BUDGET;
    private static final ApiKind POD = ApiKind.POD;
    private static final String WEB = "selector: {matchLabels: {app: web}}";
    private static final String TEMPLATE =
            "template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: i}]}}";

    private ControllerContext running;

    @BeforeEach
    void start() {
        running = run(DisruptionController::register);
    }

    @Test
    void evictionsAreAllowedAsFarAsTheBudgetGoes() {
        Stream.of("a", "b", "c").forEach(name -> createReadyPod(name, ""));
        createBudget("minAvailable: 2, " + WEB);
        assertThat(summary()).isEqualTo("3 of 3 healthy, 2 desired, 1 allowed: SufficientPods");

        evict("a");
        assertThat(summary()).isEqualTo("2 of 3 healthy, 2 desired, 0 allowed: InsufficientPods");
        assertThat(status().has("disruptedPods")).isFalse();
        assertThatThrownBy(() -> evict("b")).hasMessageContaining("disruption budget");

        createReadyPod("d", "");
        evict("b");
        assertThat(get(POD, "b").isTerminating()).isTrue();
    }

    @Test
    void aPercentageIsOfTheReplicasOfTheDeploymentAndIsRoundedUp() {
        KubeObject deployment = createWorkload(ApiKind.DEPLOYMENT, "web", 3, "");
        createReadyPod(
                "a",
                controlledBy(
                        createWorkload(ApiKind.REPLICA_SET, "v1", 3, controlledBy(deployment))));
        createReadyPod(
                "b",
                controlledBy(
                        createWorkload(ApiKind.REPLICA_SET, "v2", 1, controlledBy(deployment))));
        createBudget("maxUnavailable: 50%, " + WEB);
        assertThat(summary()).isEqualTo("2 of 3 healthy, 1 desired, 1 allowed: SufficientPods");

        patch(ApiKind.DEPLOYMENT, "web", "spec: {replicas: 10}");
        assertThat(summary()).isEqualTo("2 of 10 healthy, 5 desired, 0 allowed: InsufficientPods");
    }

    @Test
    void aControllerWhoseScaleIsUnknownAllowsNoDisruption() {
        KubeObject set = createWorkload(ApiKind.STATEFUL_SET, "web", 1, "");
        createReadyPod("a", controlledBy(set));
        createBudget("maxUnavailable: 1, " + WEB);
        delete(ApiKind.STATEFUL_SET, "web");
        createReadyPod("b", "");
        assertThat(summary()).endsWith("0 allowed: SyncFailed");
        assertThat(status().at("/conditions/0/message").asText())
                .isEqualTo("found no controllers for pod \"a\"");

        admin.deleteNow(get(POD, "a"));
        createReadyPod("c", controlledBy(create(ApiKind.CONFIG_MAP, "metadata: {name: owner}")));
        assertThat(status().at("/conditions/0/message").asText())
                .isEqualTo("configmaps does not implement the scale subresource");
    }

    @Test
    void podsWithoutAControllerAreNotExpectedAndAreReported() {
        createReadyPod("a", "");
        createBudget("maxUnavailable: 1, " + WEB);

        assertThat(summary()).isEqualTo("1 of 0 healthy, 0 desired, 0 allowed: InsufficientPods");
        assertThat(events("budget")).singleElement().asString().startsWith("UnmanagedPods");
    }

    @Test
    void noSelectorMatchesNoPodAndAnEmptyOneAll() {
        createReadyPod("a", "");
        createBudget("minAvailable: 0");
        assertThat(events("budget")).containsExactly("NoPods: No matching pods found");

        patch(BUDGET, "budget", "spec: {selector: {}}");
        assertThat(summary()).isEqualTo("1 of 1 healthy, 0 desired, 1 allowed: SufficientPods");
    }

    @Test
    void aGrantedEvictionCountsForTwoMinutesAlsoAcrossARestart() {
        createReadyPod("a", "");
        createBudget("minAvailable: 0, " + WEB);
        patchStatus(BUDGET, "budget", "disruptedPods: {a: '%s'}".formatted(START));
        List<ApiRequest> requests = recordRequests();
        running.close();
        run(DisruptionController::register);

        advanceSeconds(119);
        assertThat(requests).isEmpty();
        assertThat(summary()).startsWith("0 of 1 healthy");
        advanceSeconds(1);
        assertThat(summary()).startsWith("1 of 1 healthy");
        assertThat(events("a")).singleElement().asString().startsWith("NotDeleted");
    }

    @Test
    void aDisruptionTargetThatIsNotDeletedIsResetUnlessItsKubeletEndsIt() {
        List<String> reasons = List.of("PreemptionByScheduler", "TerminationByKubelet");
        for (String reason : reasons) {
            createReadyPod(reason.toLowerCase(Locale.ROOT), "");
            patchStatus(
                    POD,
                    reason.toLowerCase(Locale.ROOT),
                    """
                    conditions:
                    - {type: DisruptionTarget, status: 'True', reason: %s, lastTransitionTime: '%s'}
                    """
                            .formatted(reason, START));
        }
        advanceSeconds(119);
        assertThat(disruptionTargets()).hasSize(2);
        advanceSeconds(1);
        assertThat(disruptionTargets()).containsExactly("terminationbykubelet");
    }

    private List<String> disruptionTargets() {
        return names(POD, pod -> pod.condition("DisruptionTarget").isTrue());
    }

    private void createBudget(String spec) {
        create(BUDGET, "{metadata: {name: budget}, spec: {%s}}".formatted(spec));
    }

    private KubeObject createWorkload(ApiKind kind, String name, int replicas, String owners) {
        return create(
                kind,
                "{metadata: {name: %s, ownerReferences: [%s]}, spec: {replicas: %d, %s, %s}}"
                        .formatted(name, owners, replicas, WEB, TEMPLATE));
    }

    private void createReadyPod(String name, String owners) {
        create(
                POD,
                """
                metadata: {name: %s, labels: {app: web}, ownerReferences: [%s]}
                spec: {nodeName: node, containers: [{name: c, image: i}]}
                """
                        .formatted(name, owners));
        setReady(name, true);
    }

    private static String controlledBy(KubeObject owner) {
        return owner.reference().asController().toString();
    }

    private void evict(String pod) {
        ObjectNode eviction = yaml("metadata: {name: %s}".formatted(pod));
        admin.send(new ApiRequest.Post(POD, get(POD, pod).key(), "eviction", eviction));
        // The response has no resource versions to wait for, those of patches do.
        patch(POD, pod, "{}");
        patch(BUDGET, "budget", "{}");
    }

    private JsonNode status() {
        return get(BUDGET, "budget").status();
    }

    private String summary() {
        JsonNode status = status();
        return "%s of %s healthy, %s desired, %s allowed: %s"
                .formatted(
                        status.path("currentHealthy"),
                        status.path("expectedPods"),
                        status.path("desiredHealthy"),
                        status.path("disruptionsAllowed"),
                        Condition.find(status, "DisruptionAllowed").reason());
    }
}
