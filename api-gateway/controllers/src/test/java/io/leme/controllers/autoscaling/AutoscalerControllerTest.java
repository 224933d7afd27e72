package io.leme.controllers.autoscaling;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.ClusterFixture;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.replicaset.ReplicaSetController;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.StatusReason;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AutoscalerControllerTest extends ClusterFixture {
    private static final ApiKind AUTOSCALER = ApiKind.AUTOSCALER;
    private static final ApiKind SET = ApiKind.REPLICA_SET;
    private static final ApiKind POD = ApiKind.POD;
    private static final String HALF_CPU =
            """
            {type: Resource,
             resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}
            """;
    private static final String NO_WINDOW =
            "behavior: {scaleDown: {stabilizationWindowSeconds: 0}}";

    private final Map<String, ObjectNode> usage = new ConcurrentHashMap<>();
    private ControllerContext running;

    @BeforeEach
    void start() {
        run(ReplicaSetController::register);
        startAutoscaler();
    }

    @Test
    void aTargetGrowsWithItsUsageAndNoFurtherWhileItsNewPodsStart() {
        createTarget(2, "100m");
        autoscale("", HALF_CPU);
        assertThat(replicas()).isEqualTo(4);
        assertThat(status().at("/currentMetrics/0/resource/current"))
                .isEqualTo(yaml("{averageUtilization: 100, averageValue: 100m}"));

        advanceSeconds(60);
        load("50m");
        assertThat(events("scaler"))
                .containsExactly(
                        "SuccessfulRescale: New size: 4; reason: cpu resource utilization"
                                + " (percentage of request) above target");
        assertThat(reasons()).isEqualTo("ReadyForNewScale ValidMetricFound DesiredWithinRange");
        assertThat(status().path("currentReplicas").asInt()).isEqualTo(4);
        assertThat(status().path("observedGeneration").asInt()).isOne();
        assertThat(status().path("lastScaleTime").asText()).isEqualTo(START.toString());
    }

    @Test
    void withoutABehaviorEachStepAtMostDoublesTheSizeUpToTheMaximum() {
        createTarget(1, "1");
        autoscale("", HALF_CPU);
        assertThat(replicas()).isEqualTo(4);
        assertThat(reasons()).endsWith("ScaleUpLimit");
        load("1");
        assertThat(replicas()).isEqualTo(8);
        load("1");
        assertThat(replicas()).isEqualTo(10);
        assertThat(reasons()).endsWith("TooManyReplicas");
    }

    @Test
    void usageWithinTheToleranceChangesAndWritesNothing() {
        createTarget(2, "54m");
        autoscale("", HALF_CPU);
        assertNoWritesInAMinute();
        assertThat(replicas()).isEqualTo(2);

        patch(AUTOSCALER, "scaler", "spec: {behavior: {scaleUp: {tolerance: 50m}}}");
        assertThat(replicas()).isEqualTo(3);
    }

    @Test
    void aScaleDownWaitsFiveMinutesFromTheDropOfTheUsage() {
        createTarget(3, "50m");
        autoscale("", HALF_CPU);
        advanceSeconds(7);
        load("0");
        advanceSeconds(1);
        load("0");
        advanceSeconds(298);
        assertThat(replicas()).isEqualTo(3);
        assertThat(reasons()).startsWith("ScaleDownStabilized");

        advanceSeconds(1);
        assertThat(replicas()).isEqualTo(1);
        assertThat(reasons()).endsWith("TooFewReplicas");
    }

    @ParameterizedTest
    @ValueSource(ints = {365, -365})
    void aStepOfTheClockDoesNotMoveTheWindow(int days) {
        createTarget(2, "0");
        autoscale("", HALF_CPU);

        stepTimeOfDay(Duration.ofDays(days));
        advanceSeconds(299);
        assertThat(replicas()).isEqualTo(2);
        advanceSeconds(1);
        assertThat(replicas()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "2, 4", "3, 4", "4, 4"})
    void idlePodsAreNotRemovedWhileHalfOrMoreHaveNoMetrics(int missing, int expected) {
        createTarget(4, "0");
        names(POD).stream().limit(missing).forEach(usage::remove);

        autoscale(NO_WINDOW, HALF_CPU);

        assertThat(replicas()).isEqualTo(expected);
    }

    @Test
    void aRestartBeginsTheWindowAnew() {
        createTarget(2, "0");
        autoscale("", HALF_CPU);
        advanceSeconds(200);
        running.close();
        startAutoscaler();

        advanceSeconds(299);
        assertThat(replicas()).isEqualTo(2);
        advanceSeconds(1);
        assertThat(replicas()).isEqualTo(1);
    }

    @Test
    void aScaleUpFollowsItsWindowAndTheStrictestPolicy() {
        createTarget(2, "1");
        autoscale(
                """
                behavior: {scaleUp: {stabilizationWindowSeconds: 4, selectPolicy: Min, policies: [
                  {type: Pods, value: 1, periodSeconds: 7},
                  {type: Percent, value: 100, periodSeconds: 7}]}}
                """,
                HALF_CPU);
        assertThat(reasons()).startsWith("ScaleUpStabilized");
        advanceSeconds(4 + 6);
        assertThat(replicas()).isEqualTo(3);
        advanceSeconds(1);
        assertThat(replicas()).isEqualTo(4);
    }

    @Test
    void aScaleDownFollowsItsPolicyUntilItIsDisabled() {
        createTarget(5, "0");
        autoscale(
                """
                behavior: {scaleDown: {stabilizationWindowSeconds: 0,
                  policies: [{type: Percent, value: 30, periodSeconds: 20}]}}
                """,
                HALF_CPU);
        assertThat(replicas()).isEqualTo(3);
        assertThat(reasons()).endsWith("ScaleDownLimit");
        advanceSeconds(20);
        assertThat(replicas()).isEqualTo(2);

        patch(AUTOSCALER, "scaler", "spec: {behavior: {scaleDown: {selectPolicy: Disabled}}}");
        advanceSeconds(60);
        assertThat(replicas()).isEqualTo(2);
    }

    @Test
    void aPodWithoutMetricsIsAssumedToUseItsRequestBeforeAScaleDown() {
        createTarget(4, "0");
        usage.remove(names(POD).getFirst());
        autoscale(NO_WINDOW, HALF_CPU);

        assertThat(events("scaler").getFirst())
                .isEqualTo("SuccessfulRescale: New size: 2; reason: All metrics below target");
    }

    @Test
    void theCpuOfAPodThatIsNotReadyYetIsIgnored() {
        createTarget(2, "50m");
        setReady(names(POD).getFirst(), false);
        usage.put(names(POD).getFirst(), yaml("cpu: '2'"));
        autoscale("", HALF_CPU);

        assertThat(replicas()).isEqualTo(2);
    }

    @Test
    void theHighestOfSeveralMetricsCounts() {
        createTarget(2, "10m");
        autoscale(
                "",
                HALF_CPU
                        + """
                        , {type: ContainerResource, containerResource: {name: memory,
                           container: app, target: {type: AverageValue, averageValue: 48Mi}}}
                        """);

        assertThat(replicas()).isEqualTo(3);
        assertThat(status().at("/currentMetrics/1/containerResource"))
                .isEqualTo(yaml("{name: memory, container: app, current: {averageValue: 64Mi}}"));
    }

    @Test
    void aFailingMetricPreventsAScaleDownButNoScaleUp() {
        createTarget(2, "0");
        autoscale(
                NO_WINDOW,
                HALF_CPU
                        + """
                        , {type: External,
                           external: {metric: {name: queue}, target: {type: Value, value: '1'}}}
                        """);
        assertThat(replicas()).isEqualTo(2);
        assertThat(reasons()).isEqualTo("SucceededGetScale FailedGetExternalMetric");
        assertNoWritesInAMinute();

        usage.replaceAll((_, _) -> yaml("cpu: 100m"));
        advanceSeconds(15);
        assertThat(replicas()).isEqualTo(4);
    }

    @Test
    void aUtilizationNeedsARequest() {
        createTarget(1, "0");
        autoscale("", HALF_CPU.replace("cpu", "memory"));

        assertThat(events("scaler").getFirst())
                .startsWith(
                        "FailedGetResourceMetric: failed to get memory utilization:"
                                + " missing request for memory in container app of Pod web-");
    }

    @Test
    void theBoundsHoldWithoutMetricsButATargetAtZeroStaysThere() {
        createTarget(0, "0");
        autoscale("minReplicas: 2", HALF_CPU);
        assertThat(reasons()).isEqualTo("SucceededGetScale ScalingDisabled");
        assertNoWritesInAMinute();

        patch(SET, "web", "spec: {replicas: 1}");
        assertThat(replicas()).isEqualTo(2);
        patch(SET, "web", "spec: {replicas: 11}");
        assertThat(replicas()).isEqualTo(10);
    }

    @Test
    void aMissingTargetAndARefusedRescalingAreReportedAndTriedAgain() {
        autoscale("", HALF_CPU);
        assertThat(reasons()).isEqualTo("FailedGetScale");
        intercept(request -> {
            if (request instanceof ApiRequest.Update update
                    && update.subresource().equals("scale")) {
                throw ApiErrors.of(StatusReason.FORBIDDEN, "denied");
            }
        });
        createTarget(1, "100m");
        assertThat(reasons()).startsWith("FailedUpdateScale");

        intercept(_ -> {});
        advanceSeconds(15);
        assertThat(replicas()).isEqualTo(2);
    }

    @Test
    void twoAutoscalersOfTheSamePodsDoNothing() {
        createTarget(1, "50m");
        autoscale("", HALF_CPU);
        create(
                AUTOSCALER,
                "{metadata: {name: rival}, spec: %s}".formatted(get(AUTOSCALER, "scaler").spec()));
        load("1");

        assertThat(replicas()).isEqualTo(1);
        assertThat(reasons()).contains("AmbiguousSelector");
    }

    private void startAutoscaler() {
        running =
                run(context -> AutoscalerController.register(context, new FixedPodMetrics(usage)));
    }

    private void createTarget(int replicas, String cpu) {
        create(
                SET,
                """
                metadata: {name: web}
                spec: {replicas: %d, selector: {matchLabels: {app: web}},
                  template: {metadata: {labels: {app: web}},
                    spec: {containers: [{name: app, image: i,
                      resources: {requests: {cpu: 100m}}}]}}}
                """
                        .formatted(replicas));
        load(cpu);
    }

    /// Gives all pods this usage, makes them ready, and changes each of them.
    private void load(String cpu) {
        List<String> pods = names(POD);
        pods.forEach(pod -> usage.put(pod, yaml("{cpu: '%s', memory: 64Mi}".formatted(cpu))));
        for (String pod : pods) {
            if (find(POD, pod).isPresent()) {
                patchStatus(POD, pod, "{startTime: '%s', message: '%s'}".formatted(START, cpu));
                setReady(pod, true);
            }
        }
    }

    private void autoscale(String fields, String metrics) {
        create(
                AUTOSCALER,
                """
                {metadata: {name: scaler},
                 spec: {scaleTargetRef: {apiVersion: apps/v1, kind: ReplicaSet, name: web},
                   maxReplicas: 10, metrics: [%s], %s}}
                """
                        .formatted(metrics, fields));
    }

    private void assertNoWritesInAMinute() {
        List<ApiRequest> requests = recordRequests();
        advanceSeconds(60);
        assertThat(requests).isNotEmpty().noneMatch(request -> request.kind().equals(AUTOSCALER));
    }

    private int replicas() {
        return get(SET, "web").spec().path("replicas").asInt();
    }

    private JsonNode status() {
        return get(AUTOSCALER, "scaler").status();
    }

    /// Without that of `ScaledToZero`, which `CustomMetricsTest` covers.
    private String reasons() {
        return String.join(" ", status().path("conditions").findValuesAsText("reason"))
                .replace(" NotScaledToZero", "");
    }
}
