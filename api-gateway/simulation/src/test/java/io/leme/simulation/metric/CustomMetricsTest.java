package io.leme.simulation.metric;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.controllers.ClusterFixture;
import io.leme.controllers.autoscaling.AutoscalerController;
import io.leme.controllers.config.GatewayFacilities;
import io.leme.controllers.replicaset.ReplicaSetController;
import io.leme.machinery.apiclient.AggregatedApis;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.meta.release.FeatureGate;
import io.leme.machinery.meta.release.Features;
import io.leme.machinery.view.Condition;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

class CustomMetricsTest extends ClusterFixture {
    private static final ApiKind AUTOSCALER = ApiKind.AUTOSCALER;
    private static final ApiKind SET = ApiKind.REPLICA_SET;
    private static final String QUEUE =
            "{type: External, external: {metric: {name: 'jobs|waiting'},"
                    + " target: {type: AverageValue, averageValue: '10'}}}";
    private static final String REQUESTS =
            "{type: Pods, pods: {metric: {name: rps}, target: {type: AverageValue,"
                    + " averageValue: '10'}}}";
    private static final String HITS =
            """
            {type: Object, object: {metric: {name: hits}, target: {type: Value, value: '10'},
              describedObject: {apiVersion: v1, kind: Service, name: web}}}
            """;

    /// The items that a server answers with, by path.
    private final Map<String, String> served = new ConcurrentHashMap<>();

    private boolean simulated = true;

    @Test
    void anExternalMetricScalesToZeroAndBack() {
        start(Features.STANDARD, 0, QUEUE);
        assertThat(condition("ScalingActive").message())
                .contains("unable to get external metric default/jobs|waiting/nil: ")
                .contains("no annotation simulation.leme.io/metric.jobs_waiting");

        annotate(ApiKind.NAMESPACE, "default", "metric.jobs_waiting", "0");
        assertThat(replicas()).isZero();
        assertThat(condition("ScaledToZero").isTrue()).isTrue();

        annotate(AUTOSCALER, "scaler", "metric.jobs_waiting", "25");
        assertThat(replicas()).isEqualTo(3);
        assertThat(condition("ScaledToZero").reason()).isEqualTo("NotScaledToZero");
        assertThat(events("scaler"))
                .contains(
                        "SuccessfulRescale: New size: 3; reason: external metric"
                                + " jobs|waiting(nil) above target");

        patch(SET, "web", "spec: {replicas: 0}");
        assertThat(replicas()).isZero();
        assertThat(condition("ScalingActive").reason()).isEqualTo("ScalingDisabled");
    }

    @Test
    void theConditionSurvivesAChangeOfTheAutoscalerDuringTheRescaling() {
        start(Features.STANDARD, 0, QUEUE);
        intercept(request -> {
            if (request instanceof ApiRequest.Update && request.kind().equals(SET)) {
                admin.patch(get(AUTOSCALER, "scaler"), "", yaml("metadata: {labels: {a: b}}"));
            }
        });

        annotate(AUTOSCALER, "scaler", "metric.jobs_waiting", "0");

        assertThat(condition("ScaledToZero").isTrue()).isTrue();
    }

    @Test
    void withoutTheGateThereIsNoCondition() {
        start(Features.STANDARD.with(FeatureGate.HPA_SCALE_TO_ZERO, false), 1, QUEUE);

        annotate(AUTOSCALER, "scaler", "metric.jobs_waiting", "40");

        assertThat(replicas()).isEqualTo(4);
        assertThat(condition("ScaledToZero").exists()).isFalse();
    }

    @Test
    void readyPodsShareATotalAndAWrongValueIsNamed() {
        start(Features.STANDARD, 1, REQUESTS);

        annotate(SET, "web", "total-metric.rps", "many");
        assertThat(condition("ScalingActive").message())
                .endsWith(
                        "total-metric.rps of ReplicaSet web must be a quantity such as 30 or 500m");

        annotate(SET, "web", "total-metric.rps", "40");
        names(ApiKind.POD).forEach(pod -> setReady(pod, true));
        assertThat(replicas()).isEqualTo(4);
        assertThat(get(AUTOSCALER, "scaler").status().at("/currentMetrics/0/pods"))
                .isEqualTo(yaml("{metric: {name: rps}, current: {averageValue: '10'}}"));
    }

    @Test
    void theValueOfAnObjectMultipliesTheReadyPods() {
        create(ApiKind.SERVICE, "{metadata: {name: web}, spec: {ports: [{port: 80}]}}");
        start(Features.STANDARD, 1, HITS);

        annotate(ApiKind.SERVICE, "web", "metric.hits", "15");

        assertThat(events("scaler"))
                .contains(
                        "SuccessfulRescale: New size: 3; reason: Service metric hits above target");
    }

    @Test
    void withoutAnnotationsTheServersAreAsked() {
        String custom = "custom.metrics.k8s.io/v1beta1/namespaces/default/";
        served.put(
                "external.metrics.k8s.io/v1beta1/namespaces/default/jobs%7Cwaiting?labelSelector=",
                "{value: '12'}, {value: 8000m}");
        served.put(custom + "services/web/hits?metricLabelSelector=", "{value: '10'}");
        start(Features.STANDARD, 1, QUEUE + "," + HITS + "," + REQUESTS);
        served.put(
                custom + "pods/*/rps?metricLabelSelector=&labelSelector=app%3Dweb",
                "{describedObject: {name: %s}, value: '30'}"
                        .formatted(names(ApiKind.POD).getFirst()));

        advanceSeconds(15);

        assertThat(replicas()).isEqualTo(3);
        assertThat(get(AUTOSCALER, "scaler").status().findValues("current"))
                .containsExactly(
                        yaml("averageValue: '10'"),
                        yaml("value: '10'"),
                        yaml("averageValue: '30'"));
    }

    @Test
    void withRealNodesAnnotationsAreNoMetrics() {
        simulated = false;
        start(Features.STANDARD, 1, QUEUE + "," + REQUESTS);

        annotate(AUTOSCALER, "scaler", "metric.jobs_waiting", "90");
        annotate(SET, "web", "total-metric.rps", "90");
        names(ApiKind.POD).forEach(pod -> annotate(ApiKind.POD, pod, "metric.rps", "90"));
        advanceSeconds(15);

        assertThat(replicas()).isEqualTo(2);
        assertThat(condition("ScalingActive").message()).endsWith("external.metrics.k8s.io");
    }

    @Test
    void withRealNodesUsageComesFromTheMetricsServer() {
        simulated = false;
        start(
                Features.STANDARD,
                1,
                "{type: Resource, resource: {name: memory,"
                        + " target: {type: AverageValue, averageValue: 1Mi}}}");

        served.put(
                "metrics.k8s.io/v1beta1/namespaces/default/pods?labelSelector=app%3Dweb",
                "{metadata: {name: %s}, containers: [{name: app, usage: {memory: 3Mi}}]}"
                        .formatted(names(ApiKind.POD).getFirst()));
        advanceSeconds(15);

        assertThat(replicas()).isEqualTo(3);
    }

    private void start(Features features, int minimum, String metrics) {
        run(ReplicaSetController::register);
        AggregatedApis servers =
                (_, version, target) ->
                        Optional.ofNullable(served.get(version + target))
                                .map(items -> yaml("items: [" + items + "]"));
        var gateway = new GatewayFacilities(features, servers, shared.gateway().devices());
        run(gateway, simulated ? AnnotatedMetrics::register : AutoscalerController::register);
        create(
                SET,
                """
                metadata: {name: web}
                spec: {replicas: 2, selector: {matchLabels: {app: web}}, template:
                  {metadata: {labels: {app: web}}, spec: {containers: [{name: app, image: i}]}}}
                """);
        names(ApiKind.POD).forEach(pod -> setReady(pod, true));
        create(
                AUTOSCALER,
                """
                {metadata: {name: scaler},
                 spec: {scaleTargetRef: {apiVersion: apps/v1, kind: ReplicaSet, name: web},
                   minReplicas: %d, maxReplicas: 10, metrics: [%s],
                   behavior: {scaleDown: {stabilizationWindowSeconds: 0}}}}
                """
                        .formatted(minimum, metrics));
    }

    private void annotate(ApiKind kind, String name, String key, String value) {
        patch(
                kind,
                name,
                "metadata: {annotations: {simulation.leme.io/%s: '%s'}}".formatted(key, value));
    }

    private int replicas() {
        return get(SET, "web").spec().path("replicas").asInt();
    }

    private Condition condition(String type) {
        return get(AUTOSCALER, "scaler").condition(type);
    }
}
