package io.leme.gateway.kind.custom.story;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Takes out of an answer what differs between two runs of a story.
final class ComparableAnswer {
    private static final Pattern UNFIT =
            Pattern.compile(
                    "(?s)^(failed to create typed .*?\\): )?.*"
                            + "(not declared in schema|: expected "
                            + "|duplicate entries|associative list).*");

    private ComparableAnswer() {}

    static JsonNode of(JsonNode exchange) {
        ObjectNode copy = exchange.deepCopy();
        if (copy.get("code").asInt() == 404) {
            // A patch may first be tried on a deleted object that the cache still has.
            copy.remove("warnings");
        }
        Map<String, JsonNode> watched = new HashMap<>();
        JsonNode documents = copy.get("body");
        ArrayNode kept = copy.putArray("body");
        for (JsonNode each : documents) {
            JsonNode object = each.has("object") ? each.get("object") : each;
            normalize((ObjectNode) object);
            JsonNode last = watched.put(object.at("/metadata/name").asText(), object);
            // Whether a write changes the time of its manager depends on the second.
            if (!each.path("type").asText().equals("MODIFIED") || !object.equals(last)) {
                kept.add(each);
            }
        }
        return copy;
    }

    private static void normalize(ObjectNode object) {
        object.path("items").forEach(each -> normalize((ObjectNode) each));
        if (object.get("metadata") instanceof ObjectNode metadata) {
            mask(metadata, "uid", "resourceVersion", "creationTimestamp", "deletionTimestamp");
            metadata.remove("continue");
            metadata.path("managedFields").forEach(each -> ((ObjectNode) each).remove("time"));
            sort(
                    metadata.path("managedFields"),
                    "manager",
                    "operation",
                    "apiVersion",
                    "subresource");
        }
        if (object.at("/columnDefinitions/0") instanceof ObjectNode name) {
            mask(name, "description");
        }
        if (object.path("kind").asText().equals("Status")) {
            status(object);
        }
    }

    private static void status(ObjectNode status) {
        if (status.get("details") instanceof ObjectNode details) {
            mask(details, "uid");
            // Several causes come in the order of a Go map, also in the message.
            sort(details.path("causes"), "field", "message");
            if (details.path("causes").size() > 1) {
                mask(status, "message");
            }
        }
        if (status.path("code").asInt() == 500) {
            // Which version and which field an apply finds unfit first depends on Go's maps too.
            status.put(
                    "message", UNFIT.matcher(status.get("message").asText()).replaceAll("$1unfit"));
        }
        if (status.path("code").asInt() == 410) {
            status.put("message", status.get("message").asText().replaceAll("\\d+", "_"));
        }
    }

    private static void mask(ObjectNode object, String... fields) {
        Stream.of(fields).filter(object::has).forEach(field -> object.put(field, "_"));
    }

    private static void sort(JsonNode list, String... keys) {
        if (list instanceof ArrayNode array) {
            List<JsonNode> sorted =
                    array.valueStream()
                            .sorted(
                                    Comparator.comparing(each ->
                                            Stream.of(keys).map(each::path).toList().toString()))
                            .toList();
            array.removeAll().addAll(sorted);
        }
    }
}
