package io.leme.simulation.node.volume;

import static io.leme.machinery.apiclient.ApiKind.STORAGE_CLASS;
import static io.leme.machinery.apiclient.ApiKind.VOLUME;
import static io.leme.machinery.apiclient.ApiKind.VOLUME_CLAIM;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.controllers.ClusterFixture;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.volume.VolumeControllers;
import io.leme.machinery.apiclient.KubeObject;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SimulatedProvisionerTest extends ClusterFixture {
    private static final String CLAIM =
            """
            metadata: {name: c, annotations: {volume.kubernetes.io/selected-node: n}}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, %s}
            """;

    @BeforeEach
    void startBinder() {
        run(context -> VolumeControllers.registerBinder(context, /* hasFiles= */ false));
        run(VolumeControllers::registerExpander);
    }

    @ParameterizedTest
    @CsvSource({"Recycle, Available", "Delete, gone"})
    void aSimulatedHostPathCountsAsErased(String policy, String outcome) {
        create(
                VOLUME,
                """
                metadata: {name: v}
                spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi},
                  hostPath: {path: /tmp/v}, persistentVolumeReclaimPolicy: %s,
                  claimRef: {namespace: default, name: gone, uid: gone}}
                """
                        .formatted(policy));

        assertThat(
                        find(VOLUME, "v")
                                .map(each -> each.status().path("phase").asText())
                                .orElse("gone"))
                .isEqualTo(outcome);
    }

    @Test
    void aClaimOfTheDefaultClassIsProvisionedExpandedAndDeleted() {
        run(SimulatedProvisioner::register);
        String volume = "pvc-" + create(VOLUME_CLAIM, CLAIM.formatted("")).uid();
        assertThat(get(VOLUME_CLAIM, "c").spec().path("volumeName").asText()).isEqualTo(volume);
        assertThat(get(VOLUME, volume).spec().has("nodeAffinity")).isFalse();

        patch(VOLUME_CLAIM, "c", "spec: {resources: {requests: {storage: 3Gi}}}");
        assertThat(get(VOLUME, volume).spec().at("/capacity/storage").asText()).isEqualTo("3Gi");
        assertThat(get(VOLUME_CLAIM, "c").status().at("/capacity/storage").asText())
                .isEqualTo("3Gi");
        assertThat(events("c"))
                .contains(
                        "ProvisioningSucceeded: Successfully provisioned volume " + volume,
                        "ExternalExpanding: waiting for an external controller to expand this PVC",
                        "VolumeResizeSuccessful: Resize volume succeeded");

        delete(VOLUME_CLAIM, "c");
        assertThat(list(VOLUME)).isEmpty();
    }

    @Test
    void anotherDefaultClassAndItsClaimsAreLeftAlone() {
        create(
                STORAGE_CLASS,
                """
                metadata:
                  name: theirs
                  annotations: {storageclass.kubernetes.io/is-default-class: 'true'}
                provisioner: example.com
                """);
        run(SimulatedProvisioner::register);

        create(VOLUME_CLAIM, CLAIM.formatted(""));

        assertThat(names(STORAGE_CLASS)).containsExactly("theirs");
        assertThat(list(VOLUME)).isEmpty();
    }

    @Test
    void aVolumeHasThePolicyAndTheTopologyOfItsClass() {
        run(SimulatedProvisioner::register);
        create(
                STORAGE_CLASS,
                """
                metadata: {name: kept}
                provisioner: volumes.simulation.leme.io
                reclaimPolicy: Retain
                allowedTopologies: [{matchLabelExpressions: [{key: zone, values: [a]}]}]
                """);
        create(VOLUME_CLAIM, CLAIM.formatted("storageClassName: kept"));

        delete(VOLUME_CLAIM, "c");

        KubeObject volume = list(VOLUME).getFirst();
        assertThat(volume.status().path("phase").asText()).isEqualTo("Released");
        assertThat(volume.spec().at("/nodeAffinity/required/nodeSelectorTerms/0"))
                .isEqualTo(yaml("matchExpressions: [{key: zone, operator: In, values: [a]}]"));
    }

    @Test
    void aClaimWithASelectorIsRefused() {
        run(SimulatedProvisioner::register);

        create(VOLUME_CLAIM, CLAIM.formatted("selector: {matchLabels: {a: b}}"));

        assertThat(list(VOLUME)).isEmpty();
        assertThat(events("c")).anyMatch(event -> event.endsWith("Selector is not supported"));
    }

    @Test
    void aRefusedVolumeIsReportedAndCreatedOnceAfterARestart() {
        ControllerContext first = run(SimulatedProvisioner::register);
        failRequests("down", request -> request.kind().equals(VOLUME));
        create(VOLUME_CLAIM, CLAIM.formatted(""));
        assertThat(events("c")).anyMatch(event -> event.endsWith("\"standard\": down"));
        first.close();
        intercept(_ -> {});

        run(SimulatedProvisioner::register);

        assertThat(list(VOLUME)).hasSize(1);
        assertThat(get(VOLUME_CLAIM, "c").status().path("phase").asText()).isEqualTo("Bound");
    }
}
