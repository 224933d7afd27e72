package io.leme.gateway.history.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.GroupKind;
import java.util.List;

/// Turns a stored object back into one that a client could create.
final class CreationManifest {
    private static final List<String> JOB_LABELS =
            List.of("controller-uid", "batch.kubernetes.io/controller-uid");

    private CreationManifest() {}

    /// A copy without the status, and without what the server or a controller had assigned.
    static ObjectNode of(GroupKind kind, ObjectNode stored) {
        ObjectNode object = stored.deepCopy();
        object.remove("status");
        JsonNode metadata = object.path("metadata");
        remove(metadata, Bookkeeping.METADATA);
        remove(metadata.path("annotations"), Bookkeeping.ANNOTATIONS);
        if (metadata.path("finalizers") instanceof ArrayNode finalizers) {
            finalizers.removeIf(each -> Bookkeeping.FINALIZERS.contains(each.asText()));
        }
        JsonNode spec = object.path("spec");
        switch (kind.group() + "/" + kind.kind()) {
            case "/Service" -> removeAddresses(stored, spec);
            case "/Pod" -> {
                remove(spec, List.of("ephemeralContainers"));
                removeUnlessChosen(stored, spec, "nodeName");
            }
            case "/PersistentVolumeClaim" -> {
                if (stored.path("metadata")
                        .path("annotations")
                        .has("pv.kubernetes.io/bound-by-controller")) {
                    remove(spec, List.of("volumeName"));
                }
            }
            case "batch/Job" -> removeSelector(object);
            default -> {}
        }
        return object;
    }

    private static void removeAddresses(ObjectNode stored, JsonNode spec) {
        if (!spec.path("clusterIP").asText().equals("None")
                && !isChosen(stored, "clusterIP")
                && !isChosen(stored, "clusterIPs")) {
            remove(spec, List.of("clusterIP", "clusterIPs"));
        }
        removeUnlessChosen(stored, spec, "healthCheckNodePort");
        spec.path("ports").forEach(port -> removeUnlessChosen(stored, port, "nodePort"));
    }

    /// The selector of a Job has its uid.
    private static void removeSelector(ObjectNode job) {
        JsonNode spec = job.path("spec");
        if (!spec.path("manualSelector").asBoolean()) {
            remove(spec, List.of("selector"));
            remove(job.path("metadata").path("labels"), JOB_LABELS);
            remove(spec.path("template").path("metadata").path("labels"), JOB_LABELS);
        }
    }

    private static void removeUnlessChosen(ObjectNode stored, JsonNode owner, String name) {
        if (!isChosen(stored, name)) {
            remove(owner, List.of(name));
        }
    }

    /// Whether a client has set a field of this name. What the server assigns has no manager.
    private static boolean isChosen(ObjectNode stored, String name) {
        return stored.path("metadata")
                .path("managedFields")
                .valueStream()
                .filter(entry -> !entry.has("subresource"))
                .anyMatch(entry -> entry.findValue("f:" + name) != null);
    }

    private static void remove(JsonNode owner, List<String> names) {
        if (owner instanceof ObjectNode object) {
            object.remove(names);
        }
    }
}
