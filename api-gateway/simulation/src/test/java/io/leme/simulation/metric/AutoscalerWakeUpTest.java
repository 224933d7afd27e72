package io.leme.simulation.metric;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.controllers.ClusterFixture;
import io.leme.machinery.apiclient.ApiKind;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AutoscalerWakeUpTest extends ClusterFixture {
    private static final ApiKind TARGET = ApiKind.REPLICATION_CONTROLLER;

    private final AtomicInteger reads = new AtomicInteger();

    @BeforeEach
    void start() {
        run(AnnotatedMetrics::register);
        create(
                ApiKind.AUTOSCALER,
                """
                metadata: {name: scaler}
                spec: {scaleTargetRef: {apiVersion: v1, kind: ReplicationController, name: web},
                       maxReplicas: 2}
                """);
        create(
                TARGET,
                """
                metadata: {name: web}
                spec: {replicas: 3, template: {metadata: {labels: {app: web}},
                                               spec: {containers: [{name: c, image: i}]}}}
                """);
    }

    @Test
    void findsAReplicationControllerThatIsCreatedLater() {
        assertThat(get(TARGET, "web").spec().path("replicas").asInt()).isEqualTo(2);
    }

    @Test
    void looksAtATargetWhoseSimulatedLoadChangesButNotAtOneWhoseStatusDoes() {
        intercept(request -> reads.addAndGet(request.kind().equals(TARGET) ? 1 : 0));
        patchStatus(TARGET, "web", "replicas: 1");
        assertThat(reads).hasValue(0);

        patch(TARGET, "web", "metadata: {annotations: {simulation.leme.io/total-cpu: '2'}}");
        assertThat(reads).hasPositiveValue();
    }
}
