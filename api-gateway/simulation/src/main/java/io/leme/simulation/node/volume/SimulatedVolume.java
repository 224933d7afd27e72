package io.leme.simulation.node.volume;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.placement.Operator;
import io.leme.machinery.view.ReclaimPolicy;
import io.leme.machinery.view.VolumePhase;
import io.leme.machinery.view.VolumeView;
import java.util.List;

/// The PersistentVolumes of the simulated driver.
final class SimulatedVolume {
    private SimulatedVolume() {}

    /// The same for each attempt, so that a claim never gets two volumes.
    static String nameFor(KubeObject claim) {
        return "pvc-" + claim.uid();
    }

    static boolean isSimulated(KubeObject volume) {
        return volume.spec().at("/csi/driver").asText("").equals(SimulatedProvisioner.NAME);
    }

    static boolean isToBeDeleted(KubeObject volume) {
        return isSimulated(volume)
                && !volume.isTerminating()
                && volume.asVolume().is(VolumePhase.RELEASED)
                && volume.asVolume().has(ReclaimPolicy.DELETE);
    }

    /// A volume that is reserved for the claim.
    static ObjectNode of(KubeObject claim, KubeObject storageClass) {
        ObjectNode volume = ApiKind.VOLUME.newObject("", nameFor(claim));
        volume.withObject("/metadata/annotations")
                .put(VolumeView.PROVISIONED_BY, SimulatedProvisioner.NAME);
        ObjectNode spec = volume.putObject("spec").put("storageClassName", storageClass.name());
        spec.putObject("capacity").set("storage", claim.asClaim().size());
        spec.putObject("csi")
                .put("driver", SimulatedProvisioner.NAME)
                .put("volumeHandle", nameFor(claim));
        spec.set("claimRef", claim.objectReference());
        for (String field : List.of("accessModes", "volumeMode", "volumeAttributesClassName")) {
            copy(claim.spec().path(field), spec, field);
        }
        copy(storageClass.tree().path("reclaimPolicy"), spec, "persistentVolumeReclaimPolicy");
        copy(storageClass.tree().path("mountOptions"), spec, "mountOptions");
        storageClass.tree().path("allowedTopologies").forEach(topology -> allow(topology, spec));
        return volume;
    }

    private static void copy(JsonNode value, ObjectNode spec, String field) {
        if (!value.isMissingNode() && !"".equals(value.textValue())) {
            spec.set(field, value);
        }
    }

    private static void allow(JsonNode topology, ObjectNode spec) {
        ArrayNode expressions =
                spec.withArray("/nodeAffinity/required/nodeSelectorTerms")
                        .addObject()
                        .putArray("matchExpressions");
        for (JsonNode label : topology.path("matchLabelExpressions")) {
            expressions.addObject().put("operator", Operator.IN.text()).setAll((ObjectNode) label);
        }
    }
}
