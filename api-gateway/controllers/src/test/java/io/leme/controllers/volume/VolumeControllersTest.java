package io.leme.controllers.volume;

import static io.leme.machinery.apiclient.ApiKind.POD;
import static io.leme.machinery.apiclient.ApiKind.STORAGE_CLASS;
import static io.leme.machinery.apiclient.ApiKind.VOLUME;
import static io.leme.machinery.apiclient.ApiKind.VOLUME_CLAIM;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.ClusterFixture;
import io.leme.controllers.informer.ControllerContext;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.view.ClaimView;
import io.leme.machinery.view.StorageView;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VolumeControllersTest extends ClusterFixture {
    private static final String EPHEMERAL_POD =
            """
            metadata: {name: p}
            spec:
              containers: [{name: c, image: i}]
              volumes:
              - name: scratch
                ephemeral:
                  volumeClaimTemplate:
                    metadata: {labels: {a: b}}
                    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            """;

    private ControllerContext running;

    @BeforeEach
    void start() {
        running = run(VolumeControllersTest::register);
    }

    @ParameterizedTest
    @CsvSource({"Filesystem, true", "Block, false"})
    void aVolumeWithoutAModeHoldsAFileSystem(String mode, boolean fits) {
        claim("c", "volumeMode: " + mode);
        KubeObject volume = new KubeObject(VOLUME, yaml("{metadata: {name: v}, spec: {}}"));

        assertThat(VolumeMatch.sameVolumeMode(volume, get(VOLUME_CLAIM, "c"))).isEqualTo(fits);
    }

    @Test
    void aVolumeIsNotRecycledUnderAPodWhoseClaimIsGone() {
        running.close();
        run(context -> VolumeControllers.registerBinder(context, /* hasFiles= */ false));
        volume("v", "persistentVolumeReclaimPolicy: Recycle");
        claim("p-scratch", "");
        create(POD, EPHEMERAL_POD);

        delete(VOLUME_CLAIM, "p-scratch");
        assertThat(phase(VOLUME, "v")).isEqualTo("Released");

        patchStatus(POD, "p", "phase: Succeeded");
        advanceSeconds(15);
        assertThat(phase(VOLUME, "v")).isEqualTo("Available");
    }

    @Test
    void aClaimGetsTheSmallestFittingVolumeWithTheFewestAccessModes() {
        volume("small", "capacity: {storage: 500Mi}");
        volume("shared", "accessModes: [ReadWriteOnce, ReadWriteMany]");
        volume("read-only", "accessModes: [ReadOnlyMany]");
        volume("block", "volumeMode: Block");
        volume("classed", "storageClassName: fast");
        volume("large", "capacity: {storage: 10Gi}");
        volume("medium", "capacity: {storage: 2Gi}");

        claim("c", "");

        assertThat(get(VOLUME_CLAIM, "c").status())
                .isEqualTo(
                        yaml(
                                "{phase: Bound, accessModes: [ReadWriteOnce],"
                                        + " capacity: {storage: 2Gi}}"));
        assertThat(get(VOLUME_CLAIM, "c").meta().annotations())
                .containsOnlyKeys(ClaimView.BIND_COMPLETED, StorageView.BOUND_BY_CONTROLLER);
        assertThat(volumeOf("c")).isEqualTo("medium");
        assertThat(phase(VOLUME, "medium")).isEqualTo("Bound");
        assertThat(phase(VOLUME, "large")).isEqualTo("Available");
    }

    @Test
    void aClaimWaitsForAVolumeThatItsSelectorMatches() {
        volume("v", "");
        claim("c", "selector: {matchLabels: {tier: gold}}");
        assertThat(events("c")).singleElement().asString().startsWith("FailedBinding: no persis");

        patch(VOLUME, "v", "metadata: {labels: {tier: gold}}");

        assertThat(volumeOf("c")).isEqualTo("v");
    }

    @Test
    void claimsThatCompeteGetOneVolumeEach() {
        running.close();
        IntStream.range(0, 8).forEach(i -> claim("c" + i, ""));
        IntStream.range(0, 6).forEach(i -> volume("v" + i, ""));

        run(VolumeControllersTest::register);
        advanceSeconds(1);

        assertThat(list(VOLUME_CLAIM).stream().map(each -> each.asClaim().volumeName()))
                .containsExactlyInAnyOrder("v0", "v1", "v2", "v3", "v4", "v5", "", "");
    }

    @Test
    void aReservedVolumeGoesOnlyToItsClaimWhateverItsClass() {
        volume("v", "storageClassName: fast, claimRef: {namespace: default, name: mine}");
        claim("other", "storageClassName: fast");
        claim("mine", "");

        assertThat(volumeOf("other")).isEmpty();
        assertThat(volumeOf("mine")).isEqualTo("v");
        assertThat(get(VOLUME, "v").meta().annotations()).isEmpty();
    }

    @Test
    void aClaimThatNamesAVolumeSaysWhyItDoesNotGetIt() {
        claim("c", "volumeName: v");
        volume("v", "capacity: {storage: 1Mi}");
        assertThat(events("c"))
                .containsExactly(
                        "VolumeMismatch: Cannot bind to requested volume \"v\":"
                                + " requested PV is too small");

        patch(VOLUME, "v", "spec: {capacity: {storage: 1Gi}}");
        claim("late", "volumeName: v");

        assertThat(phase(VOLUME_CLAIM, "c")).isEqualTo("Bound");
        assertThat(events("late"))
                .containsExactly("FailedBinding: volume \"v\" already bound to a different claim.");
    }

    @Test
    void aClassThatWaitsForAConsumerIsProvisionedOnceANodeIsSelected() {
        create(
                STORAGE_CLASS,
                "{metadata: {name: s}, provisioner: x.io,"
                        + " volumeBindingMode: WaitForFirstConsumer}");
        volume("v", "storageClassName: s");
        claim("c", "storageClassName: s");
        assertThat(get(VOLUME_CLAIM, "c").meta().annotations()).isEmpty();

        patch(
                VOLUME_CLAIM,
                "c",
                "metadata: {annotations: {volume.kubernetes.io/selected-node: n}}");

        assertThat(get(VOLUME_CLAIM, "c").meta().annotations())
                .containsEntry("volume.kubernetes.io/storage-provisioner", "x.io");
        assertThat(events("c"))
                .map(event -> event.substring(0, event.indexOf(':')))
                .containsExactly("WaitForFirstConsumer", "ExternalProvisioning");
        assertThat(phase(VOLUME, "v")).isEqualTo("Available");
    }

    @Test
    void aLaterDefaultClassIsGivenOnlyToClaimsThatLeftTheirClassOpen() {
        claim("open", "");
        claim("none", "storageClassName: ''");

        create(
                STORAGE_CLASS,
                """
                metadata:
                  name: s
                  annotations: {storageclass.kubernetes.io/is-default-class: 'true'}
                provisioner: kubernetes.io/no-provisioner
                """);

        assertThat(get(VOLUME_CLAIM, "none").asClaim().className()).isEmpty();
        assertThat(get(VOLUME_CLAIM, "open").asClaim().className()).isEqualTo("s");
        assertThat(events("open"))
                .contains(
                        "ProvisioningFailed: no volume plugin matched name:"
                                + " kubernetes.io/no-provisioner");
    }

    @Test
    void aClaimIsLostWithItsVolumeAndBoundAgainWhenItReturns() {
        volume("v", "");
        claim("c", "");

        delete(VOLUME, "v");
        assertThat(get(VOLUME_CLAIM, "c").status()).isEqualTo(yaml("phase: Lost"));
        assertThat(events("c")).singleElement().asString().startsWith("ClaimLost: ");

        volume("v", "");
        assertThat(phase(VOLUME_CLAIM, "c")).isEqualTo("Bound");
    }

    @ParameterizedTest
    @CsvSource({
        "Retain, /data, Released",
        "Recycle, /data, Released",
        "Delete, /data, Failed",
        "Delete, /tmp/data, Failed"
    })
    void theReclaimPolicyAppliesWhenTheClaimIsGone(String policy, String path, String outcome) {
        volume(
                "v",
                "persistentVolumeReclaimPolicy: %s, hostPath: {path: %s}".formatted(policy, path));
        claim("c", "");

        delete(VOLUME_CLAIM, "c");

        assertThat(
                        find(VOLUME, "v")
                                .map(each -> each.status().path("phase").asText())
                                .orElse("gone"))
                .isEqualTo(outcome);
    }

    @Test
    void aReleasedVolumeIsNotGivenToANewClaimOfTheSameName() {
        volume("v", "");
        claim("c", "");
        delete(VOLUME_CLAIM, "c");

        claim("c", "");
        assertThat(volumeOf("c")).isEmpty();

        patch(VOLUME, "v", "spec: {claimRef: null}");
        assertThat(volumeOf("c")).isEqualTo("v");
    }

    @Test
    void aVolumeWhoseClaimTookAnotherIsAvailableAgain() {
        volume("first", "");
        claim("c", "");

        volume(
                "second",
                "claimRef: {namespace: default, name: c, uid: '%s'}"
                        .formatted(get(VOLUME_CLAIM, "c").uid()));

        assertThat(phase(VOLUME, "second")).isEqualTo("Available");
        assertThat(get(VOLUME, "second").asVolume().claimUid()).isEmpty();
    }

    @Test
    void aBindingThatWasInterruptedIsCompletedWithTheSameVolume() {
        volume("large", "capacity: {storage: 5Gi}");
        refuseRequestsForClaims();
        claim("c", "");
        running.close();
        intercept(_ -> {});
        volume("better", "");

        run(VolumeControllersTest::register);

        assertThat(volumeOf("c")).isEqualTo("large");
        assertThat(phase(VOLUME, "better")).isEqualTo("Available");
    }

    @Test
    void anEphemeralVolumeGetsAClaimThatItsPodOwns() {
        refuseRequestsForClaims();
        KubeObject pod = create(POD, EPHEMERAL_POD);
        assertThat(events("p"))
                .containsExactly(
                        "FailedBinding: ephemeral volume scratch: create PVC p-scratch: down");

        intercept(_ -> {});
        advanceSeconds(1);

        assertThat(get(VOLUME_CLAIM, "p-scratch").isControlledBy(pod)).isTrue();
        assertThat(get(VOLUME_CLAIM, "p-scratch").label("a")).isEqualTo("b");
    }

    @Test
    void anEphemeralVolumeWaitsUntilAForeignClaimOfItsNameIsGone() {
        claim("p-scratch", "");
        KubeObject pod = create(POD, EPHEMERAL_POD);
        assertThat(events("p")).singleElement().asString().endsWith("(pod is not owner)");

        delete(VOLUME_CLAIM, "p-scratch");

        assertThat(get(VOLUME_CLAIM, "p-scratch").isControlledBy(pod)).isTrue();
    }

    @Test
    void aVolumeThatNobodyHasErasedGoesToNoOtherClaim() {
        volume("v", "persistentVolumeReclaimPolicy: Recycle");
        claim("first", "");
        claim("next", "");

        delete(VOLUME_CLAIM, "first");

        assertThat(volumeOf("next")).isEmpty();
        assertThat(events("v"))
                .singleElement()
                .asString()
                .startsWith("VolumeFailedRecycle")
                .contains("erase no files");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    {} | Available
                    {namespace: default, name: other} | Available
                    {name: c, uid: old} | Pending
                    {namespace: default, uid: old} | Pending
                    {namespace: default, name: c, uid: old} | Released
                    """)
    void anyReferenceReservesAVolumeAndOnlyACompleteOneReleasesIt(String reference, String phase) {
        volume("v", "claimRef: " + reference);
        claim("c", "");
        claim("named", "volumeName: v");

        assertThat(phase(VOLUME, "v")).isEqualTo(phase);
        assertThat(phase(VOLUME_CLAIM, "c")).isEqualTo("Pending");
        assertThat(phase(VOLUME_CLAIM, "named")).isEqualTo("Pending");
    }

    @ParameterizedTest
    @CsvSource({
        "migrated-to, disks.test, Released",
        "provisioned-by, disks.test, Released",
        "provisioned-by, kubernetes.io/host-path, Failed"
    })
    void aVolumeOfADriverIsLeftForItToDelete(String annotation, String value, String phase) {
        volume("v", "persistentVolumeReclaimPolicy: Delete");
        patch(
                VOLUME,
                "v",
                "metadata: {annotations: {pv.kubernetes.io/%s: %s}}".formatted(annotation, value));
        claim("c", "");

        delete(VOLUME_CLAIM, "c");

        assertThat(phase(VOLUME, "v")).isEqualTo(phase);
    }

    @Test
    void aVolumeIsReleasedOnlyWhenTheServerSaysThatItsClaimIsGone() {
        volume("v", "");
        claim("c", "");
        Runnable repair = damage(VOLUME_CLAIM, "c");
        patch(VOLUME, "v", "metadata: {labels: {a: b}}");
        assertThat(phase(VOLUME, "v")).isEqualTo("Bound");

        repair.run();
        refuseRequestsForClaims();
        delete(VOLUME_CLAIM, "c");
        assertThat(phase(VOLUME, "v")).isEqualTo("Bound");

        intercept(_ -> {});
        advanceSeconds(60);
        assertThat(phase(VOLUME, "v")).isEqualTo("Released");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "volumeName: missing"})
    void aClaimThatWasNeverBoundIsPendingWhateverItsStatusSays(String fields) {
        claim("c", fields);

        patchStatus(VOLUME_CLAIM, "c", "{phase: Bound, capacity: {storage: 1Gi}}");

        assertThat(get(VOLUME_CLAIM, "c").status()).isEqualTo(yaml("phase: Pending"));
    }

    @ParameterizedTest
    @CsvSource({"500Mi, 500Mi", "nonsense, 1Gi"})
    void aClaimShowsTheSizeOfAFileSystemThatHasYetToGrow(String noted, String shown) {
        volume("v", "");
        patch(
                VOLUME,
                "v",
                "metadata: {annotations: {volume.alpha.kubernetes.io/pre-resize-capacity: %s}}"
                        .formatted(noted));

        claim("c", "");

        assertThat(get(VOLUME_CLAIM, "c").status().at("/capacity/storage").asText())
                .isEqualTo(shown);
    }

    private static void register(ControllerContext context) {
        VolumeControllers.registerBinder(context, /* hasFiles= */ true);
        EphemeralClaimController.register(context);
    }

    private void refuseRequestsForClaims() {
        failRequests("down", request -> request.kind().equals(VOLUME_CLAIM));
    }

    /// @param fields of the spec, which replace those of a volume of 1Gi
    private void volume(String name, String fields) {
        String usual =
                "{capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /d}}";
        createWithSpec(VOLUME, name, usual, fields);
    }

    private void claim(String name, String fields) {
        String usual = "{accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}";
        createWithSpec(VOLUME_CLAIM, name, usual, fields);
    }

    private void createWithSpec(ApiKind kind, String name, String usual, String fields) {
        JsonNode spec = yaml(usual).setAll(yaml("{" + fields + "}"));
        create(kind, "{metadata: {name: %s}, spec: %s}".formatted(name, spec));
    }

    private String volumeOf(String claim) {
        return get(VOLUME_CLAIM, claim).asClaim().volumeName();
    }

    private String phase(ApiKind kind, String name) {
        return get(kind, name).status().path("phase").asText();
    }
}
