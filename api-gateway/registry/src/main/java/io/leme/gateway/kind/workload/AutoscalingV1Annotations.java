package io.leme.gateway.kind.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.ObjectDecoder;
import io.leme.machinery.codec.ObjectMismatchException;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.FieldValidation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/// The annotations in which `autoscaling/v1` shows the fields that only `autoscaling/v2` has, so
/// that a client that reads and writes v1 does not lose them.
///
/// @param decoder checks their content, which any client may have changed
record AutoscalingV1Annotations(ObjectDecoder decoder) {
    private static final String PREFIX = "autoscaling.alpha.kubernetes.io/";
    private static final String METRICS = PREFIX + "metrics";
    private static final String BEHAVIOR = PREFIX + "behavior";
    private static final String CURRENT_METRICS = PREFIX + "current-metrics";
    private static final String CONDITIONS = PREFIX + "conditions";

    private static final List<String> CONDITION_FIELDS =
            List.of(
                    "type",
                    "status",
                    "lastTransitionTime",
                    "reason",
                    "message",
                    "observedGeneration");

    /// Still read, because saved manifests may have it.
    private static final String V2_SPEC = "autoscaling.leme.io/v2-spec";

    private static final GroupVersionKind V2 =
            new GroupVersionKind("autoscaling", "v2", "HorizontalPodAutoscaler");

    /// @param otherMetrics those of the spec that v1 has no field for
    static void write(ObjectNode v2, List<JsonNode> otherMetrics, ObjectNode v1) {
        put(v1, METRICS, AutoscalingV1Metrics.SPEC.toV1(otherMetrics));
        put(v1, BEHAVIOR, behavior(v2.at("/spec/behavior")));
        put(v1, CURRENT_METRICS, AutoscalingV1Metrics.STATUS.toV1(v2.at("/status/currentMetrics")));
        put(v1, CONDITIONS, conditions(v2.at("/status/conditions")));
    }

    /// The text does not depend on the order in which a client has sent the fields.
    private static ArrayNode conditions(JsonNode conditions) {
        ArrayNode shown = JsonNodeFactory.instance.arrayNode();
        for (JsonNode condition : conditions) {
            ObjectNode ordered = shown.addObject();
            CONDITION_FIELDS.stream()
                    .filter(condition::has)
                    .forEach(field -> ordered.set(field, condition.get(field)));
        }
        return shown;
    }

    private static void put(ObjectNode v1, String key, JsonNode value) {
        if (!value.isEmpty()) {
            v1.withObject("/metadata/annotations").put(key, value.toString());
        }
    }

    /// Kubernetes writes its internal type here: with capital letters, and nulls for absent fields.
    private static ObjectNode behavior(JsonNode behavior) {
        ObjectNode shown = JsonNodeFactory.instance.objectNode();
        for (String direction : List.of("Up", "Down")) {
            if (behavior.path("scale" + direction) instanceof ObjectNode rules) {
                ObjectNode copy = shown.putObject("Scale" + direction);
                copy.set("StabilizationWindowSeconds", rules.get("stabilizationWindowSeconds"));
                copy.set("SelectPolicy", rules.get("selectPolicy"));
                copy.set("Policies", withInitials(rules.path("policies"), Character::toUpperCase));
                copy.set("Tolerance", rules.get("tolerance"));
            }
        }
        return shown;
    }

    /// Moves the content of the annotations into the fields. One that does not fit its field is
    /// ignored, as in Kubernetes.
    void restore(ObjectNode v2) {
        if (!(v2.at("/metadata/annotations") instanceof ObjectNode annotations)) {
            return;
        }
        JsonNode spec = take(annotations, V2_SPEC);
        set(v2, "spec", "metrics", spec.path("metrics"));
        set(v2, "spec", "behavior", spec.path("behavior"));
        set(v2, "spec", "metrics", AutoscalingV1Metrics.SPEC.toV2(take(annotations, METRICS)));
        set(
                v2,
                "spec",
                "behavior",
                withInitials(take(annotations, BEHAVIOR), Character::toLowerCase));
        set(
                v2,
                "status",
                "currentMetrics",
                AutoscalingV1Metrics.STATUS.toV2(take(annotations, CURRENT_METRICS)));
        set(v2, "status", "conditions", take(annotations, CONDITIONS));
        if (annotations.isEmpty()) {
            ObjectMeta.of(v2).writable().remove("annotations");
        }
    }

    private void set(ObjectNode v2, String part, String field, JsonNode value) {
        if (value.isEmpty()) {
            return;
        }
        ObjectNode alone = JsonNodeFactory.instance.objectNode();
        alone.putObject(part).set(field, value);
        try {
            ObjectNode checked = decoder.check(alone, V2, FieldValidation.IGNORE).object();
            v2.withObjectProperty(part).setAll(checked.withObjectProperty(part));
        } catch (ObjectMismatchException mistyped) {
            // The field stays as it is.
        }
    }

    private static JsonNode take(ObjectNode annotations, String key) {
        JsonNode text = annotations.remove(key);
        if (text == null) {
            return MissingNode.getInstance();
        }
        // The parser takes objects only, and most of these values are lists.
        String wrapped = "{\"value\":" + text.asText("") + "}";
        try {
            return JsonText.parseStored(wrapped.getBytes(StandardCharsets.UTF_8)).path("value");
        } catch (IOException notJson) {
            return MissingNode.getInstance();
        }
    }

    /// A copy in which the first letter of each field name is changed.
    private static JsonNode withInitials(JsonNode value, UnaryOperator<Character> change) {
        if (value.isArray()) {
            ArrayNode list = JsonNodeFactory.instance.arrayNode();
            value.forEach(each -> list.add(withInitials(each, change)));
            return list;
        }
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        for (Map.Entry<String, JsonNode> each : value.properties()) {
            String name = each.getKey();
            object.set(
                    name.isEmpty() ? name : change.apply(name.charAt(0)) + name.substring(1),
                    withInitials(each.getValue(), change));
        }
        return value.isObject() ? object : value;
    }
}
