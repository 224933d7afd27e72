package io.leme.gateway.kind.workload;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Converts metrics between `autoscaling/v2` and the flat form that they have in the annotations of
/// `autoscaling/v1`.
enum AutoscalingV1Metrics {
    SPEC("target", Set.of("object.targetValue", "pods.targetAverageValue")),
    STATUS(
            "current",
            Set.of(
                    "object.currentValue",
                    "pods.currentAverageValue",
                    "resource.currentAverageValue",
                    "containerResource.currentAverageValue",
                    "external.currentValue"));

    /// The fields of each source as `V1=V2`; `*` stands for `target` or `current`.
    private static final Map<String, List<String>> FIELDS =
            Map.of(
                    "object",
                            List.of(
                                    "target=/describedObject",
                                    "metricName=/metric/name",
                                    "*Value=/*/value",
                                    "selector=/metric/selector",
                                    "averageValue=/*/averageValue"),
                    "pods",
                            List.of(
                                    "metricName=/metric/name",
                                    "*AverageValue=/*/averageValue",
                                    "selector=/metric/selector"),
                    "resource",
                            List.of(
                                    "name=/name",
                                    "*AverageUtilization=/*/averageUtilization",
                                    "*AverageValue=/*/averageValue"),
                    "containerResource",
                            List.of(
                                    "name=/name",
                                    "*AverageUtilization=/*/averageUtilization",
                                    "*AverageValue=/*/averageValue",
                                    "container=/container"),
                    "external",
                            List.of(
                                    "metricName=/metric/name",
                                    "metricSelector=/metric/selector",
                                    "*Value=/*/value",
                                    "*AverageValue=/*/averageValue"));

    private final String values;

    /// Quantities that v1 shows as 0 when they are absent.
    @SuppressWarnings("ImmutableEnumChecker") // Made by Set.of.
    private final Set<String> alwaysShown;

    AutoscalingV1Metrics(String values, Set<String> alwaysShown) {
        this.values = values;
        this.alwaysShown = alwaysShown;
    }

    ArrayNode toV1(Iterable<JsonNode> metrics) {
        ArrayNode result = JsonNodeFactory.instance.arrayNode();
        for (JsonNode metric : metrics) {
            ObjectNode flat = result.addObject().put("type", metric.path("type").asText(""));
            for (String source : sources(metric)) {
                flatten(source, metric.path(source), flat.putObject(source));
            }
        }
        return result;
    }

    ArrayNode toV2(JsonNode metrics) {
        ArrayNode result = JsonNodeFactory.instance.arrayNode();
        for (JsonNode flat : metrics) {
            ObjectNode metric = result.addObject().put("type", flat.path("type").asText(""));
            for (String source : sources(flat)) {
                nest(source, flat.path(source), metric.putObject(source));
            }
        }
        return result;
    }

    private static List<String> sources(JsonNode metric) {
        return FIELDS.keySet().stream().filter(metric::hasNonNull).sorted().toList();
    }

    private void flatten(String source, JsonNode nested, ObjectNode flat) {
        fields(source)
                .forEach((name, place) -> {
                    if (!nested.at(place).isMissingNode()) {
                        flat.set(name, nested.at(place));
                    } else if (alwaysShown.contains(source + "." + name)) {
                        flat.put(name, "0");
                    }
                });
    }

    private void nest(String source, JsonNode flat, ObjectNode nested) {
        fields(source)
                .forEach((name, place) -> {
                    if (flat.hasNonNull(name)) {
                        nested.withObject(place.head())
                                .set(place.last().getMatchingProperty(), flat.get(name));
                    }
                });
        if (this == SPEC) {
            setType(nested.withObjectProperty(values));
        }
    }

    /// v1 has no type of a target, so it follows from the value that is set.
    private static void setType(ObjectNode target) {
        if (target.has("averageUtilization")) {
            target.put("type", "Utilization");
        } else if (target.has("averageValue")) {
            target.put("type", "AverageValue");
            if (target.path("value").asText("").equals("0")) {
                target.remove("value");
            }
        } else {
            target.put("type", "Value");
        }
    }

    private Map<String, JsonPointer> fields(String source) {
        Map<String, JsonPointer> fields = new LinkedHashMap<>();
        for (String field : FIELDS.getOrDefault(source, List.of())) {
            String[] names = field.replace("*", values).split("=");
            fields.put(names[0], JsonPointer.compile(names[1]));
        }
        return fields;
    }
}
