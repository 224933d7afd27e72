package io.leme.gateway.review;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.authz.Selectors;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.meta.selector.FieldRequirement;
import io.leme.machinery.meta.selector.FieldSelector;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.FieldError;
import io.leme.machinery.meta.status.FieldErrors;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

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
        return FieldErrors.collect(errors -> {
            for (String name : List.of(FIELDS, LABELS)) {
                validate(
                        new ValidatedField("spec.resourceAttributes", attributes, errors).at(name));
            }
        });
    }

    private static void validate(ValidatedField selector) {
        ValidatedField raw = selector.at(RAW);
        ValidatedField requirements = selector.at(REQUIREMENTS);
        if (raw.isNonEmpty() && requirements.isNonEmpty()) {
            raw.invalid("may not specified at the same time as requirements");
        } else if (selector.isPresent() && !raw.isNonEmpty() && !requirements.isNonEmpty()) {
            requirements.required(
                    "when %s is specified, requirements or rawSelector is required"
                            .formatted(selector.path()));
        }
        requirements.elements().forEach(each -> validate(each, selector.name()));
    }

    /// An unknown operator is valid, because the client may be newer than the server.
    private static void validate(ValidatedField requirement, String selector) {
        ValidatedField key = requirement.at("key");
        ValidatedField values = requirement.at("values");
        String operator = operator(requirement.value());
        if (selector.equals(FIELDS) && !key.isNonEmpty()) {
            key.required("must be specified");
        }
        if (COMPARISONS.contains(operator)) {
            if (!values.isNonEmpty()) {
                values.required("must be specified when `operator` is 'In' or 'NotIn'");
            }
        } else if (OPERATORS.contains(operator) && values.isNonEmpty()) {
            values.forbidden("may not be specified when `operator` is 'Exists' or 'DoesNotExist'");
        }
        if (selector.equals(LABELS)) {
            key.validate(NameRules::qualifiedName);
            values.elements().forEach(value -> value.validate(NameRules::labelValue));
        }
    }

    /// Tells of each selector that [#read] leaves out, wholly or in part.
    static List<String> omissions(JsonNode attributes) {
        return Stream.of(
                        omission(
                                attributes,
                                FIELDS,
                                FieldSelector::parse,
                                SelectorAttributes::isOfField),
                        omission(
                                attributes,
                                LABELS,
                                LabelSelector::parse,
                                SelectorAttributes::isOfLabel))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<String> omission(
            JsonNode attributes,
            String name,
            Function<String, ?> parser,
            Predicate<JsonNode> isUsable) {
        JsonNode requirements = attributes.path(name).path(REQUIREMENTS);
        long usable = requirements.valueStream().filter(isUsable).count();
        if (usable == requirements.size()
                && parses(parser, attributes.path(name).path(RAW).asText(""))) {
            return Optional.empty();
        }
        return Optional.of(
                "spec.resourceAttributes.%s %signored due to parse error"
                        .formatted(name, usable > 0 ? "partially " : ""));
    }

    private static boolean parses(Function<String, ?> parser, String text) {
        try {
            var _ = parser.apply(text);
            return true;
        } catch (ApiException _) {
            return false;
        }
    }

    private static boolean isOfField(JsonNode requirement) {
        return COMPARISONS.contains(operator(requirement))
                && requirement.path("values").size() == 1;
    }

    private static boolean isOfLabel(JsonNode requirement) {
        return OPERATORS.contains(operator(requirement));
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
            if (isOfField(each)) {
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
                .filter(SelectorAttributes::isOfLabel)
                .forEach(selector.putArray("matchExpressions")::add);
        return LabelSelector.ofObject(selector);
    }

    private static String operator(JsonNode requirement) {
        return requirement.path("operator").asText("");
    }
}
