package io.leme.controllers.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.machinery.apiclient.ApiKind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SchedulerVolumeTest extends SchedulerFixture {
    private static final String SELECTED_NODE = "volume.kubernetes.io/selected-node";
    private static final String ON_B =
            """
            nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [\
            {key: kubernetes.io/hostname, operator: In, values: [b]}]}]}}\
            """;

    @BeforeEach
    void createNodes() {
        node("a", "topology.kubernetes.io/zone: one", "cpu: 64, pods: 9");
        node("b", "topology.kubernetes.io/zone: two", "cpu: 1, pods: 9");
    }

    @ParameterizedTest
    @ValueSource(strings = {"null", "{uid: null}", "{name: other, uid: other}"})
    void aPodIsNotBoundIfAVolumeLeavesItsClaimWhileItWaitsForAnother(String reference) {
        delayingClass("provisioner: csi.example.com");
        volume("disk", "1Gi", "");
        claim("data", "ReadWriteOnce");
        claim("slow", "ReadWriteMany");
        pod(
                "web",
                """
                volumes:
                - {name: a, persistentVolumeClaim: {claimName: data}}
                - {name: b, persistentVolumeClaim: {claimName: slow}}
                """);
        completeBinding("data", "disk");

        patch(ApiKind.VOLUME, "disk", "spec: {claimRef: " + reference + "}");

        assertThat(whyPending("web")).endsWith("ClaimRef got reset for pv \"disk\"");
    }

    @Test
    void aPodWaitsForItsClaimAndThenFollowsTheVolume() {
        pod("web", mounts("data"));
        assertThat(whyPending("web")).contains("persistentvolumeclaim \"data\" not found.");
        claim("data", "ReadWriteOnce");
        assertThat(whyPending("web")).contains("pod has unbound immediate PersistentVolumeClaims.");

        volume("disk", "1Gi", ON_B);
        completeBinding("data", "disk");

        assertThat(nodeOf("web")).isEqualTo("b");
    }

    @Test
    void aZoneLabelOfAVolumeExcludesOtherZones() {
        boundClaim("data", "ReadWriteOnce");
        patch(
                ApiKind.VOLUME,
                "data",
                "metadata: {labels: {topology.kubernetes.io/zone: two__six}}");

        pod("web", mounts("data"));

        assertThat(nodeOf("web")).isEqualTo("b");
    }

    @Test
    void aDelayedClaimGetsAnAllowedNodeAndThePodIsBoundAfterItAlsoAcrossARestart() {
        delayingClass(
                """
                provisioner: csi.example.com
                allowedTopologies:
                - matchLabelExpressions: [{key: topology.kubernetes.io/zone, values: [two]}]
                """);
        claim("data", "ReadWriteOnce");
        pod("web", mounts("data"));
        stopScheduler();
        startScheduler();
        assertThat(get(ApiKind.VOLUME_CLAIM, "data").annotation(SELECTED_NODE)).contains("b");
        assertThat(nodeOf("web")).isEmpty();

        volume("disk", "1Gi", ON_B);
        completeBinding("data", "disk");

        assertThat(nodeOf("web")).isEqualTo("b");
    }

    @Test
    void aFailedProvisioningIsTriedAgain() {
        delayingClass("provisioner: csi.example.com");
        claim("data", "ReadWriteOnce");
        pod("web", mounts("data"));

        patch(ApiKind.VOLUME_CLAIM, "data", "metadata: {annotations: null}");
        assertThat(whyPending("web")).endsWith("provisioning failed for PVC \"data\"");

        advanceSeconds(1);
        assertThat(get(ApiKind.VOLUME_CLAIM, "data").annotation(SELECTED_NODE)).contains("a");
    }

    @Test
    void eachDelayedClaimGetsTheSmallestFreeLocalVolume() {
        delayingClass("provisioner: kubernetes.io/no-provisioner");
        volume("tiny", "1Mi", ON_B);
        volume("large", "9Gi", ON_B);
        volume("small", "2Gi", ON_B);
        stopScheduler();
        for (int i = 0; i < 3; i++) {
            claim("data" + i, "ReadWriteOnce");
            pod("web" + i, mounts("data" + i));
        }

        startScheduler();

        assertThat(list(ApiKind.VOLUME))
                .extracting(volume -> volume.spec().at("/claimRef/name").asText())
                .containsExactly("data1", "data0", "");
        assertThat(whyPending("web2")).contains("2 node(s) didn't find available persistent vol");
        completeBinding("data0", "small");
        assertThat(nodesOfAllPods()).containsExactly("b", "", "");
    }

    @Test
    void aDriverThatReportsCapacityProvisionsOnlyWhereItHasSome() {
        create(
                ApiKind.v1("storage.k8s.io", "CSIDriver", "csidrivers"),
                "{metadata: {name: csi.example.com}, spec: {storageCapacity: true}}");
        delayingClass("provisioner: csi.example.com");
        claim("data", "ReadWriteOnce");
        pod("web", mounts("data"));
        assertThat(whyPending("web")).contains("2 node(s) did not have enough free storage");

        create(
                ApiKind.v1("storage.k8s.io", "CSIStorageCapacity", "csistoragecapacities"),
                """
                {metadata: {name: b}, storageClassName: fast, capacity: 5Gi,
                 nodeTopology: {matchLabels: {kubernetes.io/hostname: b}}}
                """);

        assertThat(get(ApiKind.VOLUME_CLAIM, "data").annotation(SELECTED_NODE)).contains("b");
    }

    @Test
    void onlyOnePodUsesAReadWriteOncePodClaim() {
        boundClaim("data", "ReadWriteOncePod");
        pod("web0", mounts("data"));
        pod("web1", mounts("data"));
        assertThat(whyPending("web1")).contains("ReadWriteOncePod access mode already in-use");

        removePod("web0");

        assertThat(nodeOf("web1")).isEqualTo("a");
    }

    @Test
    void aNodeAttachesNoMoreVolumesThanItsDriverAllows() {
        allowOneVolumeOnA();
        boundClaim("first", "ReadWriteOnce");
        boundClaim("second", "ReadWriteOnce");

        pod("web0", mounts("first"));
        pod("web1", mounts("second"));
        pod("web2", mounts("first"));

        assertThat(nodesOfAllPods()).containsExactly("a", "b", "a");
    }

    @Test
    void anEphemeralVolumeNeedsAClaimThatThePodOwns() {
        pod(
                "web",
                """
                volumes:
                - name: scratch
                  ephemeral:
                    volumeClaimTemplate:
                      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                """);
        assertThat(whyPending("web")).contains("waiting for ephemeral volume controller");
        boundClaim("web-scratch", "ReadWriteOnce");
        assertThat(whyPending("web")).contains("(pod is not owner)");

        patch(
                ApiKind.VOLUME_CLAIM,
                "web-scratch",
                "metadata: {ownerReferences: [%s]}"
                        .formatted(get(ApiKind.POD, "web").reference().asController()));

        assertThat(nodeOf("web")).isEqualTo("a");
    }

    @Test
    void aVolumeThatIsNotYetDetachedCountsAgainstTheLimit() {
        ApiKind attachment = ApiKind.v1("storage.k8s.io", "VolumeAttachment", "volumeattachments");
        allowOneVolumeOnA();
        delete(ApiKind.NODE, "b");
        volume("old", "1Gi", "");
        create(
                attachment,
                """
                metadata: {name: old}
                spec: {attacher: csi.example.com, nodeName: a, source: {persistentVolumeName: old}}
                """);
        boundClaim("data", "ReadWriteOnce");
        pod("web", mounts("data"));
        assertThat(whyPending("web")).contains("exceed max volume count");

        delete(attachment, "old");
        advanceSeconds(1);
        assertThat(nodeOf("web")).isEqualTo("a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"storageClassName: other", "capacity: {storage: 1Mi}"})
    void aVolumeThatHasChangedSinceItWasChosenIsNotBound(String change) {
        delayingClass("provisioner: kubernetes.io/no-provisioner");
        volume("disk", "1Gi", "");
        claim("data", "ReadWriteOnce");
        intercept(request -> {
            if (request.kind().equals(ApiKind.VOLUME)) {
                admin.patch(get(ApiKind.VOLUME, "disk"), "", yaml("spec: {" + change + "}"));
            }
        });

        pod("web", mounts("data"));
        advanceSeconds(5);

        assertThat(get(ApiKind.VOLUME, "disk").asVolume().claim()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    failure-domain.beta.kubernetes.io/zone: two | b
                    topology.kubernetes.io/zone: six | ""
                    topology.kubernetes.io/region: north | ""
                    other: two | a
                    """)
    void aNodeWithAZoneNeedsEachLocationOfTheVolume(String label, String node) {
        boundClaim("data", "ReadWriteOnce");
        patch(ApiKind.VOLUME, "data", "metadata: {labels: {%s}}".formatted(label));

        pod("web", mounts("data"));

        assertThat(nodeOf("web")).isEqualTo(node);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    gcePersistentDisk: {pdName: d} | ""
                    gcePersistentDisk: {pdName: d, readOnly: true} | a
                    awsElasticBlockStore: {volumeID: d, readOnly: true} | ""
                    rbd: {monitors: [m], image: d} | ""
                    """)
    void podsOfOneNodeShareAnInlineDiskOnlyIfItsTypeAndModeAllowIt(String disk, String second) {
        delete(ApiKind.NODE, "b");
        pod("web0", "volumes: [{name: v, %s}]".formatted(disk));
        pod("web1", "volumes: [{name: v, %s}]".formatted(disk));

        assertThat(nodesOfAllPods()).containsExactly("a", second);
    }

    private static String mounts(String claim) {
        return "volumes: [{name: data, persistentVolumeClaim: {claimName: %s}}]".formatted(claim);
    }

    private void allowOneVolumeOnA() {
        create(
                ApiKind.v1("storage.k8s.io", "CSINode", "csinodes"),
                """
                metadata: {name: a}
                spec: {drivers: [{name: csi.example.com, nodeID: a, allocatable: {count: 1}}]}
                """);
    }

    private void delayingClass(String fields) {
        create(
                ApiKind.STORAGE_CLASS,
                "metadata: {name: fast}\nvolumeBindingMode: WaitForFirstConsumer\n" + fields);
    }

    private void claim(String name, String mode) {
        create(
                ApiKind.VOLUME_CLAIM,
                """
                metadata: {name: %s}
                spec: {storageClassName: fast, accessModes: [%s],
                       resources: {requests: {storage: 1Gi}}}
                """
                        .formatted(name, mode));
    }

    private void volume(String name, String size, String more) {
        create(
                ApiKind.VOLUME,
                """
                metadata: {name: %s}
                spec: {storageClassName: fast, accessModes: [ReadWriteOnce],
                       capacity: {storage: %s},
                       csi: {driver: csi.example.com, volumeHandle: %1$s}, %s}
                """
                        .formatted(name, size, more));
        patchStatus(ApiKind.VOLUME, name, "phase: Available");
    }

    private void boundClaim(String name, String mode) {
        claim(name, mode);
        volume(name, "1Gi", "");
        completeBinding(name, name);
    }

    /// Plays the volume binder.
    private void completeBinding(String claim, String volume) {
        patch(
                ApiKind.VOLUME_CLAIM,
                claim,
                """
                metadata: {annotations: {pv.kubernetes.io/bind-completed: 'yes'}}
                spec: {volumeName: %s}
                """
                        .formatted(volume));
    }
}
