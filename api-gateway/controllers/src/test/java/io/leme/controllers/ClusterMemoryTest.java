package io.leme.controllers;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.controllers.replicaset.ReplicaSetController;
import io.leme.machinery.apiclient.ApiKind;
import org.junit.jupiter.api.Test;

class ClusterMemoryTest extends ClusterFixture {
    @Test
    void aSetThatExceedsTheMemoryStopsGrowingAndSaysWhy() {
        run(ReplicaSetController::register);
        long taken = memory.residentLimitBytes() / 3 * 2 - 100_000;
        memory.addResident(taken);

        create(
                ApiKind.REPLICA_SET,
                """
                metadata: {name: web}
                spec:
                  replicas: 1000000
                  selector: {matchLabels: {app: web}}
                  template:
                    metadata: {labels: {app: web}}
                    spec: {containers: [{name: web, image: web}]}
                """);

        assertThat(list(ApiKind.POD)).hasSizeBetween(1, 500);
        assertThat(get(ApiKind.REPLICA_SET, "web").condition("ReplicaFailure").message())
                .startsWith("the server has no memory for more pods");

        patch(ApiKind.REPLICA_SET, "web", "spec: {replicas: 0}");
        delete(ApiKind.REPLICA_SET, "web");
        assertThat(memory.residentBytes()).isEqualTo(taken);
    }
}
