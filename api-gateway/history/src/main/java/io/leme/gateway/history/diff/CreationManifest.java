package io.leme.gateway.history.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.GroupKind;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Turns a stored object back into one that a client could create.
final class CreationManifest {
    private static final List<String> JOB_LABELS =
            List.of("controller-uid", "batch.kubernetes.io/controller-uid");

    /// What a pod gets from its node and its classes.
    private static final List<String> POD_FIELDS =
            List.of("nodeName", "priority", "preemptionPolicy", "overhead");

    private static final List<String> POD_LABELS =
            List.of("topology.kubernetes.io/region", "topology.kubernetes.io/zone");

    private CreationManifest() {}

    /// A copy without the status, and without what the server or a controller had assigned. The
    /// volume of a claim is left to [VolumeChecks].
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
                POD_FIELDS.forEach(name -> removeUnlessChosen(stored, spec, name));
                POD_LABELS.forEach(
                        name -> removeUnlessChosen(stored, metadata.path("labels"), name));
            }
            case "/Node" -> remove(spec, List.of("podCIDR", "podCIDRs"));
            case "batch/Job" -> removeSelector(object);
            default -> {}
        }
        return object;
    }

    /// The addresses, networks and node ports that a manifest has left out.
    static List<String> lostAddresses(ObjectNode stored, ObjectNode manifest) {
        Set<String> kept = addresses(manifest).collect(Collectors.toSet());
        return addresses(stored).filter(each -> !kept.contains(each)).distinct().toList();
    }

    private static Stream<String> addresses(ObjectNode object) {
        return Stream.of("clusterIPs", "nodePort", "healthCheckNodePort", "podCIDRs")
                .flatMap(name -> object.path("spec").findValues(name).stream())
                .flatMap(each -> each.isArray() ? each.valueStream() : Stream.of(each))
                .map(JsonNode::asText);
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
