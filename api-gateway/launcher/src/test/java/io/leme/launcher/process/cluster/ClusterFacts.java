package io.leme.launcher.process.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/// The objects of a cluster in a form that does not depend on chance.
///
/// A fact is a line `KIND/NAME PATH=VALUE` for each value in an object, with ` #2` and so on if it
/// repeats, or `Event KIND TYPE REASON` for each reason of events. Generated names, uids, times,
/// addresses, nodes and zones are replaced by placeholders, and the hash of a template by its
/// image. The order of lists does not count.
final class ClusterFacts {
    private static final String KINDS =
            "deployments,replicasets,statefulsets,daemonsets,controllerrevisions,jobs,cronjobs,"
                    + "pods,services,endpoints,endpointslices,persistentvolumeclaims,"
                    + "persistentvolumes,poddisruptionbudgets,horizontalpodautoscalers,"
                    + "serviceaccounts,configmaps,secrets,volumeattachments,events";

    private static final List<String> HASH_LABELS =
            List.of(
                    "pod-template-hash",
                    "controller-revision-hash",
                    "controller.kubernetes.io/hash");

    private static final Set<String> RANDOM_FIELDS =
            Set.of("resourceVersion", "containerID", "ca.crt");

    /// Regular expressions and their replacements.
    private static final List<Map.Entry<String, String>> PLACEHOLDERS =
            List.of(
                    Map.entry("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}", "<uid>"),
                    Map.entry("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z", "<time>"),
                    Map.entry("\\d+\\.\\d+\\.\\d+\\.\\d+", "<address>"),
                    Map.entry("zone-[a-z]\\b", "<zone>"),
                    Map.entry("node-\\d+", "<node>"),
                    Map.entry("-\\d{8}\\b", "-<minute>"),
                    Map.entry("-[bcdfghj-np-tv-xz24-9]{5}\\b", "-<random>"));

    private final Map<String, String> imageByHash = new HashMap<>();
    private final SortedSet<String> facts = new TreeSet<>();

    private ClusterFacts() {}

    /// Of the current namespace, and of the volumes.
    static SortedSet<String> of(UpWithNodes cluster) throws IOException, InterruptedException {
        String output = cluster.kubectl("get " + KINDS + " -o json");
        // A warning about Endpoints may come first.
        JsonNode list = new ObjectMapper().readTree(output.substring(output.indexOf('{')));
        var collected = new ClusterFacts();
        list.path("items").forEach(collected::noteHash);
        list.path("items").forEach(collected::addObject);
        return collected.facts;
    }

    private void noteHash(JsonNode object) {
        if (object.path("kind").asText().matches("ReplicaSet|ControllerRevision")) {
            HASH_LABELS.stream()
                    .map(label -> object.at("/metadata/labels").path(label).asText(""))
                    .filter(hash -> !hash.isEmpty())
                    .forEach(hash -> imageByHash.put(hash, object.findPath("image").asText()));
        }
    }

    private void addObject(JsonNode object) {
        String kind = object.path("kind").asText();
        if (kind.equals("Event")) {
            facts.add(
                    String.join(
                            " ",
                            kind,
                            object.at("/involvedObject/kind").asText(),
                            object.path("type").asText(),
                            object.path("reason").asText()));
        } else {
            addValues(kind + "/" + object.at("/metadata/name").asText() + " ", object);
        }
    }

    private void addValues(String path, JsonNode value) {
        if (value.isValueNode() || value.isEmpty()) {
            add(path + "=" + (value.isTextual() ? value.asText() : value.toString()));
        } else if (value.isArray()) {
            value.forEach(item -> addValues(path + "[" + item.path("type").asText() + "]", item));
        } else {
            value.propertyStream()
                    .filter(field -> !RANDOM_FIELDS.contains(field.getKey()))
                    .forEach(field -> addValues(path + "." + field.getKey(), field.getValue()));
        }
    }

    private void add(String raw) {
        String fact = raw;
        for (Map.Entry<String, String> hash : imageByHash.entrySet()) {
            fact = fact.replace(hash.getKey(), "<" + hash.getValue() + ">");
        }
        for (Map.Entry<String, String> placeholder : PLACEHOLDERS) {
            fact = fact.replaceAll(placeholder.getKey(), placeholder.getValue());
        }
        String numbered = fact;
        for (int count = 2; !facts.add(numbered); count++) {
            numbered = fact + " #" + count;
        }
    }
}
