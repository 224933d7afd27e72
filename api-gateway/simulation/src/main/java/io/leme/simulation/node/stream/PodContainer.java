package io.leme.simulation.node.stream;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.SimulationKeys;
import io.leme.simulation.node.stream.shell.ShellStatement;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A container, as one state of its pod describes it.
record PodContainer(ObjectNode pod, String name) {
    private static final List<String> SPECS =
            List.of("containers", "initContainers", "ephemeralContainers");
    private static final List<String> STATUSES =
            List.of("containerStatuses", "initContainerStatuses", "ephemeralContainerStatuses");

    /// The bound of an annotation's key without its prefix.
    private static final int MAX_KEY_CHARS = 63;

    /// The containers of a pod, the main ones first.
    static List<PodContainer> allOf(ObjectNode pod) {
        return entries(pod.path("spec"), SPECS)
                .map(each -> new PodContainer(pod, each.path("name").asText()))
                .toList();
    }

    private static Stream<JsonNode> entries(JsonNode parent, List<String> lists) {
        return lists.stream().flatMap(list -> parent.path(list).valueStream());
    }

    ObjectMeta meta() {
        return ObjectMeta.of(pod);
    }

    JsonNode spec() {
        return find(pod.path("spec"), SPECS);
    }

    /// Missing until the node has reported the container.
    JsonNode status() {
        return find(pod.path("status"), STATUSES);
    }

    private JsonNode find(JsonNode parent, List<String> lists) {
        return entries(parent, lists)
                .filter(each -> each.path("name").asText().equals(name))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    /// `command` and `args` together.
    List<String> command() {
        return entries(spec(), List.of("command", "args")).map(JsonNode::asText).toList();
    }

    /// Whether the command runs only when a client attaches.
    boolean waitsForInput() {
        return spec().path("stdin").asBoolean() && ShellStatement.readsInput(command());
    }

    boolean isRunning() {
        return status().path("state").has("running");
    }

    /// Differs for each start of the container.
    String runId() {
        return meta().uid() + "/" + name + "/" + status().path("restartCount").asInt(0);
    }

    String hostname() {
        return pod.at("/spec/hostname").asText(meta().name());
    }

    /// The key of the annotation that sets a stage for this container alone. The name is left out
    /// if the key would be too long and `spec.containers` has no other.
    String stageKey(String stage) {
        String own = stage + "." + name;
        JsonNode main = pod.at("/spec/containers");
        boolean alone = main.size() == 1 && main.path(0).path("name").asText().equals(name);
        return SimulationKeys.PREFIX + (own.length() > MAX_KEY_CHARS && alone ? stage : own);
    }

    /// The annotation `simulation.leme.io/TOPIC.CONTAINER`, or else `simulation.leme.io/TOPIC`.
    Optional<StreamAnnotation> annotation(String topic) {
        JsonNode annotations = pod.at("/metadata/annotations");
        String general = SimulationKeys.PREFIX + topic;
        return Stream.of(general + "." + name, general)
                .filter(annotations::has)
                .findFirst()
                .map(key -> new StreamAnnotation(key, annotations.path(key).asText()));
    }
}
