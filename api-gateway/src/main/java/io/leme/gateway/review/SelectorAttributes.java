package io.leme.gateway.review;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.authz.Selectors;
import io.leme.gateway.meta.selector.FieldRequirement;
import io.leme.gateway.meta.selector.FieldSelector;
import io.leme.gateway.meta.selector.LabelSelector;
import io.leme.gateway.meta.status.FieldError;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// The selectors in the `resourceAttributes` of an access review. Requirements that a request could
/// not have are left out, which asks for a wider permission.
final class SelectorAttributes {
    private static final String FIELDS = "fieldSelector";
    private static final String LABELS = "labelSelector";
    private static final String RAW = "rawSelector";
    private static final String REQUIREMENTS = "requirements";
    private static final Set<String> COMPARISONS = Set.of("In", "NotIn");
    private static final Set<String> OPERATORS = Set.of("In", "NotIn", "Exists", "DoesNotExist");

    private SelectorAttributes() {}

    static List<FieldError> errors(JsonNode attributes) {
        List<FieldError> errors = new ArrayList<>();
        for (String name : List.of(FIELDS, LABELS)) {
            JsonNode selector = attributes.path(name);
            String path = "spec.resourceAttributes." + name;
            String raw = selector.path(RAW).asText("");
            boolean listed = !selector.path(REQUIREMENTS).isEmpty();
            if (listed && !raw.isEmpty()) {
                errors.add(
                        FieldError.invalid(
                                path + "." + RAW,
                                raw,
                                "may not specified at the same time as requirements"));
            } else if (selector.isObject() && !listed && raw.isEmpty()) {
                errors.add(
                        FieldError.required(
                                path + "." + REQUIREMENTS,
                                "when "
                                        + path
                                        + " is specified, requirements or rawSelector"
                                        + " is required"));
            }
        }
        return errors;
    }

    static Selectors read(JsonNode attributes) {
        JsonNode fields = attributes.path(FIELDS);
        JsonNode labels = attributes.path(LABELS);
        var raw = new Selectors.OfText(fields.path(RAW).asText(""), labels.path(RAW).asText(""));
        return new Selectors.OfRequirements(
                raw.fieldSelector().isEmpty() ? fields(fields.path(REQUIREMENTS)) : raw.fields(),
                raw.labelSelector().isEmpty() ? labels(labels.path(REQUIREMENTS)) : raw.labels());
    }

    private static FieldSelector fields(JsonNode requirements) {
        List<FieldRequirement> fields = new ArrayList<>();
        for (JsonNode each : requirements) {
            if (COMPARISONS.contains(operator(each)) && each.path("values").size() == 1) {
                fields.add(
                        new FieldRequirement(
                                each.path("key").asText(""),
                                operator(each).equals("In"),
                                each.at("/values/0").asText("")));
            }
        }
        return new FieldSelector(fields);
    }

    private static LabelSelector labels(JsonNode requirements) {
        ObjectNode selector = JsonNodeFactory.instance.objectNode();
        requirements
                .valueStream()
                .filter(each -> OPERATORS.contains(operator(each)))
                .forEach(selector.putArray("matchExpressions")::add);
        return LabelSelector.ofObject(selector);
    }

    private static String operator(JsonNode requirement) {
        return requirement.path("operator").asText("");
    }
}
