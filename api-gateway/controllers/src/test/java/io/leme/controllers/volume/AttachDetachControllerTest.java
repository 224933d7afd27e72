package io.leme.controllers.volume;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.controllers.ClusterFixture;
import io.leme.controllers.informer.ControllerContext;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.status.ApiErrors;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AttachDetachControllerTest extends ClusterFixture {
    private static final ApiKind ATTACHMENT = AttachDetachController.ATTACHMENT;
    private static final String DISK = "kubernetes.io/csi/disks.test^h1";

    /// With the SHA-256 of `h1disks.testa`.
    private static final String ON_A =
            "csi-85ef2b9af1eae2500ff540cedfc8c7665d9c20ed25cc22cacb91bc61e8cb17fe";

    private ControllerContext running;

    @BeforeEach
    void startWithABoundClaim() {
        start(false);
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
        createBound("disk", "h1", "data");
    }

    @Test
    void theDisksOfANodeWaitForAWebhookTogether() {
        createPod("a", "data");
        running.close();
        removePod("on-a");
        createBound("other", "h2", "other");
        createPod("a", "other");
        var waiting = new AtomicInteger();
        intercept(request -> {
            if (request.kind().equals(ATTACHMENT)) {
                waiting.incrementAndGet();
                eventually(() -> waiting.get() > 1);
            }
        });

        start(false);

        assertThat(names(ATTACHMENT)).hasSize(1).doesNotContain(ON_A);
    }

    @Test
    void aPodIsToldWhyItsDriverCannotAttach() {
        createPod("a", "data");

        patchStatus(ATTACHMENT, ON_A, "attachError: {message: no such disk}");

        assertThat(events("on-a"))
                .singleElement()
                .asString()
                .startsWith("FailedAttachVolume")
                .endsWith("no such disk");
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

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    # ready | out of service | force disabled | at once | after six minutes
                    True | false | false | a | a
                    False | false | false | a | b
                    Unknown | false | false | a | b
                    Unknown | false | true | a | a
                    Unknown | true | true | b | b
                    True | true | false | b | b
                    """)
    void aMountedDiskIsTakenOnlyFromAFailedNode(
            String ready, boolean outOfService, boolean disabled, String atOnce, String later) {
        running.close();
        start(disabled);
        moveMountedPod();
        patchStatus(
                ApiKind.NODE, "a", "conditions: [{type: Ready, status: '%s'}]".formatted(ready));
        if (outOfService) {
            patch(
                    ApiKind.NODE,
                    "a",
                    "spec: {taints: [{key: node.kubernetes.io/out-of-service,"
                            + " effect: NoExecute}]}");
        }

        assertThat(attachedNodes()).containsExactly(atOnce);
        advanceSeconds(359);
        assertThat(attachedNodes()).containsExactly(atOnce);
        advanceSeconds(1);
        assertThat(attachedNodes()).containsExactly(later);
    }

    @ParameterizedTest
    @ValueSource(ints = {10, -10})
    void aStepOfTheClockDoesNotChangeTheWait(int minutes) {
        moveMountedPod();
        patchStatus(ApiKind.NODE, "a", "conditions: [{type: Ready, status: Unknown}]");

        stepTimeOfDay(Duration.ofMinutes(minutes));

        assertMovesAfterSixMinutes();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeletedNodeGetsSixMinutesWhichARestartBeginsAnew(boolean restart) {
        moveMountedPod();
        delete(ApiKind.NODE, "a");
        if (restart) {
            advanceSeconds(300);
            running.close();
            start(false);
        }

        assertMovesAfterSixMinutes();
    }

    @Test
    void aDeletedNodeThatHadMountedNothingLosesItsDiskWithItsPod() {
        createPod("a", "data");
        delete(ApiKind.NODE, "a");
        assertThat(attachedNodes()).containsExactly("a");

        removePod("on-a");
        assertThat(attachedNodes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    phase: Succeeded | false | 0
                    phase: Failed | false | 0
                    phase: Pending | true | 0
                    containerStatuses: [{name: c, state: {waiting: {}}}] | false | 1
                    containerStatuses: [{name: c, state: {waiting: {}}}] | true | 0
                    containerStatuses: [{name: c, state: {running: {}}}] | true | 1
                    """)
    void aPodNeedsItsDiskWhileAContainerMayRun(String status, boolean deleted, int attachments) {
        createPod("a", "data");
        patchStatus(ApiKind.POD, "on-a", status);
        if (deleted) {
            delete(ApiKind.POD, "on-a");
        }

        assertThat(attachedNodes()).hasSize(attachments);
    }

    @Test
    void aPodKeepsItsDiskWhenClaimAndVolumeAreDeleted() {
        createPod("a", "data");
        delete(ApiKind.VOLUME_CLAIM, "data");
        delete(ApiKind.VOLUME, "disk");
        assertThat(attachedNodes()).containsExactly("a");

        removePod("on-a");
        assertThat(attachedNodes()).isEmpty();
    }

    @Test
    void anAttachmentWithoutItsVolumeStillExcludesOtherNodes() {
        createPod("a", "data");
        patch(ATTACHMENT, ON_A, "metadata: {finalizers: [disks.test/attacher]}");
        removePod("on-a");
        delete(ApiKind.VOLUME, "disk");
        createBound("again", "h1", "again");
        createPod("b", "again");
        assertThat(attachedNodes()).containsExactly("a");

        patch(ATTACHMENT, ON_A, "metadata: {finalizers: null}");
        assertThat(attachedNodes()).containsExactly("b");
    }

    @Test
    void anAttachmentWithAnUnknownOutcomeExcludesOtherNodes() {
        intercept(request -> {
            if (request.toString().contains(ON_A)) {
                throw ApiErrors.internal("no answer");
            }
        });
        createPod("a", "data");
        createPod("b", "data");
        assertThat(attachedNodes()).isEmpty();

        removePod("on-a");
        assertThat(attachedNodes()).containsExactly("b");
    }

    @Test
    void nothingIsDetachedUntilTheNodeIsReadAndOtherDisksDoNotWaitForThat() {
        createPod("a", "data");
        intercept(request -> {
            if (request.kind().equals(ApiKind.NODE)) {
                throw ApiErrors.internal("down");
            }
        });
        removePod("on-a");
        createBound("other", "h2", "other");
        createPod("a", "other");
        assertThat(names(ATTACHMENT)).hasSize(2);

        intercept(_ -> {});
        advanceSeconds(60);
        assertThat(names(ATTACHMENT)).hasSize(1).doesNotContain(ON_A);
    }

    @Test
    void aClaimThatIsNotBoundGetsNoAttachment() {
        patchStatus(ApiKind.VOLUME_CLAIM, "data", "phase: Lost");
        createPod("a", "data");

        assertThat(attachedNodes()).isEmpty();
    }

    @Test
    void anUnreadablePodKeepsItsDiskAcrossARestart() {
        createPod("a", "data");
        running.close();
        var _ = damage(ApiKind.POD, "on-a");

        start(false);

        assertThat(attachedNodes()).containsExactly("a");
    }

    @Test
    void aSharedDiskIsAttachedTwice() {
        patch(ApiKind.VOLUME, "disk", "spec: {accessModes: [ReadWriteMany]}");
        moveMountedPod();

        assertThat(attachedNodes()).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void nothingIsAttachedForAForeignClaimOrADriverWithoutTheNeed() {
        createClaim("foreign", "disk");
        createPod("a", "foreign");
        assertThat(attachedNodes()).isEmpty();

        create(ApiKind.CSI_DRIVER, "{metadata: {name: disks.test}, spec: {attachRequired: false}}");
        createPod("b", "data");
        assertThat(attachedNodes()).isEmpty();
    }

    private void start(boolean disableForce) {
        running = run(context -> AttachDetachController.register(context, disableForce));
    }

    private void assertMovesAfterSixMinutes() {
        advanceSeconds(359);
        assertThat(attachedNodes()).containsExactly("a");
        advanceSeconds(1);
        assertThat(attachedNodes()).containsExactly("b");
    }

    private void createBound(String volume, String handle, String claim) {
        create(
                ApiKind.VOLUME,
                """
                metadata: {name: %s}
                spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi},
                  csi: {driver: disks.test, volumeHandle: %s},
                  claimRef: {namespace: default, name: %s, uid: %s}}
                """
                        .formatted(volume, handle, claim, createClaim(claim, volume).uid()));
    }

    private void moveMountedPod() {
        createPod("a", "data");
        assertThat(reportedOnA()).isEmpty();
        patchStatus(ATTACHMENT, ON_A, "attached: true");
        patchStatus(ApiKind.NODE, "a", "volumesInUse: ['" + DISK + "']");
        removePod("on-a");
        createPod("b", "data");
    }

    private KubeObject createClaim(String name, String volume) {
        create(
                ApiKind.VOLUME_CLAIM,
                """
                metadata: {name: %s}
                spec: {volumeName: %s, accessModes: [ReadWriteOnce],
                  resources: {requests: {storage: 1Gi}}}
                """
                        .formatted(name, volume));
        patchStatus(ApiKind.VOLUME_CLAIM, name, "phase: Bound");
        return get(ApiKind.VOLUME_CLAIM, name);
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
