package io.leme.controllers.volume;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.controllers.ClusterFixture;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AttachDetachControllerTest extends ClusterFixture {
    private static final ApiKind ATTACHMENT = AttachDetachController.ATTACHMENT;
    private static final String DISK = "kubernetes.io/csi/disks.test^h1";

    /// With the SHA-256 of `h1disks.testa`.
    private static final String ON_A =
            "csi-85ef2b9af1eae2500ff540cedfc8c7665d9c20ed25cc22cacb91bc61e8cb17fe";

    @BeforeEach
    void startWithABoundClaim() {
        run(AttachDetachController::register);
        for (String node : List.of("a", "b")) {
            create(
                    ApiKind.NODE,
                    """
                    metadata: {name: %s,
                      annotations: {volumes.kubernetes.io/controller-managed-attach-detach: 'true'}}
                    status: {conditions: [{type: Ready, status: 'True'}]}
                    """
                            .formatted(node));
        }
        create(
                ApiKind.VOLUME,
                """
                metadata: {name: disk}
                spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi},
                  csi: {driver: disks.test, volumeHandle: h1},
                  claimRef: {namespace: default, name: data, uid: %s}}
                """
                        .formatted(createClaim("data").uid()));
    }

    @Test
    void aDiskMovesOnlyAfterItIsUnmountedAndDetached() {
        moveMountedPod();
        patch(ATTACHMENT, ON_A, "metadata: {finalizers: [disks.test/attacher]}");
        advanceSeconds(3600);
        assertThat(reportedOnA()).containsExactly(DISK);
        assertThat(events("on-b")).anyMatch(event -> event.contains("Multi-Attach"));

        patchStatus(ApiKind.NODE, "a", "volumesInUse: null");
        assertThat(reportedOnA()).isEmpty();
        assertThat(attachedNodes()).containsExactly("a");

        patch(ATTACHMENT, ON_A, "metadata: {finalizers: null}");
        assertThat(attachedNodes()).containsExactly("b");
    }

    @Test
    void aFailedNodeLosesItsDiskAfterSixMinutes() {
        moveMountedPod();
        patchStatus(ApiKind.NODE, "a", "conditions: [{type: Ready, status: Unknown}]");

        advanceSeconds(359);
        assertThat(attachedNodes()).containsExactly("a");
        advanceSeconds(1);
        assertThat(attachedNodes()).containsExactly("b");
    }

    @Test
    void aNodeThatIsOutOfServiceLosesItAtOnce() {
        moveMountedPod();
        patchStatus(ApiKind.NODE, "a", "conditions: [{type: Ready, status: Unknown}]");
        patch(
                ApiKind.NODE,
                "a",
                "spec: {taints: [{key: node.kubernetes.io/out-of-service, effect: NoExecute}]}");

        assertThat(attachedNodes()).containsExactly("b");
    }

    @Test
    void aSharedDiskIsAttachedTwice() {
        patch(ApiKind.VOLUME, "disk", "spec: {accessModes: [ReadWriteMany]}");
        moveMountedPod();

        assertThat(attachedNodes()).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void nothingIsAttachedForAForeignClaimOrADriverWithoutTheNeed() {
        createClaim("foreign");
        createPod("a", "foreign");
        assertThat(attachedNodes()).isEmpty();

        create(ApiKind.CSI_DRIVER, "{metadata: {name: disks.test}, spec: {attachRequired: false}}");
        createPod("b", "data");
        assertThat(attachedNodes()).isEmpty();
    }

    private void moveMountedPod() {
        createPod("a", "data");
        assertThat(reportedOnA()).isEmpty();
        patchStatus(ATTACHMENT, ON_A, "attached: true");
        patchStatus(ApiKind.NODE, "a", "volumesInUse: ['" + DISK + "']");
        admin.deleteNow(get(ApiKind.POD, "on-a"));
        createPod("b", "data");
    }

    private KubeObject createClaim(String name) {
        return create(
                ApiKind.VOLUME_CLAIM,
                """
                metadata: {name: %s}
                spec: {volumeName: disk, accessModes: [ReadWriteOnce],
                  resources: {requests: {storage: 1Gi}}}
                """
                        .formatted(name));
    }

    private void createPod(String node, String claim) {
        create(
                ApiKind.POD,
                """
                metadata: {name: on-%s}
                spec: {nodeName: %s, containers: [{name: c, image: i}],
                  volumes: [{name: v, persistentVolumeClaim: {claimName: %s}}]}
                """
                        .formatted(node, node, claim));
    }

    private List<String> reportedOnA() {
        return get(ApiKind.NODE, "a").status().path("volumesAttached").findValuesAsText("name");
    }

    private List<String> attachedNodes() {
        return list(ATTACHMENT).stream()
                .map(each -> each.spec().path("nodeName").asText())
                .toList();
    }
}
