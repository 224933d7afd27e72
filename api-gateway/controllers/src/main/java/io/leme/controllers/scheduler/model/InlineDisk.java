package io.leme.controllers.scheduler.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;

/// A network disk that a pod names directly, without a claim. Two pods on one node may share it
/// only if both mount it read-only.
public record InlineDisk(String id, boolean readOnly) {
    static List<InlineDisk> of(JsonNode podSpec) {
        List<InlineDisk> disks = new ArrayList<>();
        for (JsonNode volume : podSpec.path("volumes")) {
            if (volume.get("gcePersistentDisk") instanceof ObjectNode disk) {
                disks.add(named("gce " + disk.path("pdName").asText(), disk));
            } else if (volume.get("awsElasticBlockStore") instanceof ObjectNode disk) {
                disks.add(new InlineDisk("aws " + disk.path("volumeID").asText(), false));
            } else if (volume.get("iscsi") instanceof ObjectNode disk) {
                disks.add(named("iscsi " + disk.path("iqn").asText(), disk));
            } else if (volume.get("rbd") instanceof ObjectNode disk) {
                String image = disk.path("pool").asText() + "/" + disk.path("image").asText();
                for (JsonNode monitor : disk.path("monitors")) {
                    disks.add(named("rbd " + monitor.asText() + " " + image, disk));
                }
            }
        }
        return List.copyOf(disks);
    }

    public boolean conflictsWith(InlineDisk other) {
        return id.equals(other.id) && !(readOnly && other.readOnly);
    }

    private static InlineDisk named(String id, JsonNode source) {
        return new InlineDisk(id, source.path("readOnly").asBoolean());
    }
}
