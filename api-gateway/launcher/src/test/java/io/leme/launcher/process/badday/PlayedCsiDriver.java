package io.leme.launcher.process.badday;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.view.VolumePhase;
import java.util.List;
import java.util.Map;

/// Plays the provisioner and the attacher of a CSI driver for one story.
record PlayedCsiDriver(StoryObjects objects) {
    static final String NAME = "disks.example.com";

    /// The classes that it provisions: at once, and when the scheduler has chosen a node.
    static final String EAGER = "eager";

    static final String LAZY = "lazy";

    static void install(ApiClient api) {
        api.create(
                ApiKind.CSI_DRIVER, StoryObjects.object(ApiKind.CSI_DRIVER, "", NAME, "spec: {}"));
        Map.of(EAGER, "Immediate", LAZY, "WaitForFirstConsumer")
                .forEach((name, mode) ->
                        api.create(
                                ApiKind.STORAGE_CLASS,
                                StoryObjects.object(
                                        ApiKind.STORAGE_CLASS,
                                        "",
                                        name,
                                        "{provisioner: %s, volumeBindingMode: %s}"
                                                .formatted(NAME, mode))));
    }

    static ObjectNode volume(String name, String storageClass, int gibibytes, String policy) {
        return StoryObjects.object(
                ApiKind.VOLUME,
                "",
                name,
                """
                spec:
                  storageClassName: %s
                  capacity: {storage: %dGi}
                  accessModes: [ReadWriteOnce, ReadWriteMany]
                  persistentVolumeReclaimPolicy: %s
                  csi: {driver: %s, volumeHandle: %s}
                """
                        .formatted(storageClass, gibibytes, policy, NAME, name));
    }

    static boolean isProvisioned(KubeObject volumeOrClaim) {
        return List.of(EAGER, LAZY)
                .contains(volumeOrClaim.spec().path("storageClassName").asText());
    }

    void sync() {
        objects.staying(ApiKind.VOLUME_CLAIM)
                .filter(claim -> isProvisioned(claim) && claim.asClaim().volumeName().isEmpty())
                .filter(claim ->
                        claim.annotation("volume.kubernetes.io/storage-provisioner").isPresent())
                .forEach(this::provision);
        objects.of(StoryObjects.ATTACHMENT)
                .filter(each -> !each.status().path("attached").asBoolean())
                .forEach(each -> objects.merge(each, "status", "status: {attached: true}"));
        objects.staying(ApiKind.VOLUME).filter(this::isDisposable).forEach(objects.api::delete);
    }

    private void provision(KubeObject claim) {
        String name =
                "%s-%s-%010d"
                        .formatted(
                                objects.namespace,
                                claim.name(),
                                Integer.toUnsignedLong(claim.uid().hashCode()));
        if (objects.find(ApiKind.VOLUME, name).isEmpty()) {
            ObjectNode volume =
                    volume(name, claim.spec().path("storageClassName").asText(), 1, "Delete");
            volume.withObject("/metadata/annotations").put("pv.kubernetes.io/provisioned-by", NAME);
            volume.withObject("/spec").set("claimRef", claim.objectReference());
            volume.withObject("/spec")
                    .set("accessModes", claim.spec().path("accessModes").deepCopy());
            objects.api.createIfAbsent(ApiKind.VOLUME, volume);
        }
    }

    private boolean isDisposable(KubeObject volume) {
        return isProvisioned(volume)
                && volume.asVolume().is(VolumePhase.RELEASED)
                && volume.spec().path("persistentVolumeReclaimPolicy").asText().equals("Delete")
                && !isAttached(volume);
    }

    boolean isAttached(KubeObject volume) {
        return objects.of(StoryObjects.ATTACHMENT)
                .anyMatch(each ->
                        each.spec()
                                .at("/source/persistentVolumeName")
                                .asText()
                                .equals(volume.name()));
    }
}
