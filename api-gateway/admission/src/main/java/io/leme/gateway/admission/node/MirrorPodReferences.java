package io.leme.gateway.admission.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.admission.pod.PodReferences;
import io.leme.machinery.meta.status.GoText;
import io.leme.machinery.view.PodView;
import java.util.Map;
import java.util.Set;

/// Refuses mirror pods that need anything from the API. Volumes are allowed by their type, so that
/// a new type is refused until it is listed here.
record MirrorPodReferences(KubeletRequest request) {
    /// Some can name a secret, which is checked before.
    private static final Set<String> LOCAL_VOLUMES =
            Set.of(
                    "awsElasticBlockStore",
                    "azureDisk",
                    "cephfs",
                    "cinder",
                    "downwardAPI",
                    "emptyDir",
                    "fc",
                    "flexVolume",
                    "flocker",
                    "gcePersistentDisk",
                    "gitRepo",
                    "hostPath",
                    "image",
                    "iscsi",
                    "nfs",
                    "photonPersistentDisk",
                    "portworxVolume",
                    "quobyte",
                    "rbd",
                    "scaleIO",
                    "storageos",
                    "vsphereVolume");

    /// The objects that the other types of volume refer to, in the words of kube-apiserver.
    private static final Map<String, String> OF_VOLUMES =
            Map.of(
                    "azureFile", "secrets (via azureFile volumes)",
                    "configMap", "configmaps (via configmap volumes)",
                    "csi", "csidrivers (via CSI volumes)",
                    "ephemeral", "persistentvolumeclaims (via ephemeral volumes)",
                    "glusterfs", "endpoints (via glusterFS volumes)",
                    "persistentVolumeClaim", "persistentvolumeclaims",
                    "secret", "secrets (via secret volumes)");

    private static final Map<String, String> OF_PROJECTIONS =
            Map.of(
                    "clusterTrustBundle", "clustertrustbundles",
                    "configMap", "configmaps (via projected volumes)",
                    "podCertificate", "podcertificates",
                    "secret", "secrets (via projected volumes)",
                    "serviceAccountToken", "serviceaccounts (via projected volumes)");

    void requireNone() {
        var pod = new PodView(request.after());
        var references = new PodReferences(request.after());
        refuseIf(!pod.serviceAccountName().isEmpty(), "serviceaccounts");
        refuseIf(!references.secrets().isEmpty(), "secrets");
        refuseIf(!references.configMaps().isEmpty(), "configmaps");
        refuseIf(!pod.spec().path("resourceClaims").isEmpty(), "resourceclaims");
        references.volumes().forEach(this::checkVolume);
    }

    private void checkVolume(JsonNode volume) {
        String name = GoText.quoted(volume.path("name").asText(""));
        refuseTypes(volume, OF_VOLUMES);
        for (JsonNode source : volume.at("/projected/sources")) {
            refuseTypes(source, OF_PROJECTIONS);
            requireKnown(source.hasNonNull("downwardAPI"), "source for projected volume " + name);
        }
        requireKnown(
                volume.hasNonNull("projected")
                        || LOCAL_VOLUMES.stream().anyMatch(volume::hasNonNull),
                "volume type for volume  " + name);
    }

    private void refuseTypes(JsonNode source, Map<String, String> types) {
        source.fieldNames()
                .forEachRemaining(type ->
                        refuseIf(
                                types.containsKey(type) && source.hasNonNull(type),
                                types.getOrDefault(type, "")));
    }

    private void refuseIf(boolean refers, String objects) {
        if (refers) {
            throw request.nodeRefusal("can not create pods that reference " + objects);
        }
    }

    private void requireKnown(boolean known, String what) {
        if (!known) {
            throw request.refusal("error checking mirror pod for API references: unknown " + what);
        }
    }
}
