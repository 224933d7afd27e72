package io.leme.gateway.cel;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.leme.gateway.admission.AdmissionExpressions.EvaluationException;
import io.leme.gateway.cel.cost.TotalRuleCost;
import io.leme.gateway.cel.schema.RuleSchema;
import io.leme.gateway.cel.schema.SchemaSizes;
import io.leme.gateway.cel.schema.SizeEstimate;
import io.leme.machinery.meta.status.FieldError;
import io.leme.machinery.meta.status.FieldErrors;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/// Validates the rules and patterns of a CustomResourceDefinition: their syntax, their types
/// against the schema, and their estimated cost.
public final class DefinitionRuleValidation {
    /// Maximum number of rules in a version; more would take a gateway long to compile.
    public static final int MAX_RULES = 1000;

    private static final int MAX_MESSAGE_CHARACTERS = 2048;
    private static final int MAX_SELECTABLE = 8;

    private final List<FieldError> errors;
    private final TotalRuleCost cost = new TotalRuleCost();
    private int count;

    private DefinitionRuleValidation(List<FieldError> errors) {
        this.errors = errors;
    }

    /// @param path of the schema in the definition
    /// @param openApi schema of the whole object
    public static List<FieldError> problems(String path, JsonNode openApi) {
        return FieldErrors.collect(
                errors -> new DefinitionRuleValidation(errors).root(path, openApi));
    }

    private void root(String path, JsonNode openApi) {
        schema(path, RuleSchema.ofObject(openApi), SchemaContext.NONE);
        errors.addAll(cost.problems(path));
        if (count > MAX_RULES) {
            errors.add(FieldError.tooMany(path, count, MAX_RULES));
        }
    }

    /// Validates `selectableFields`.
    ///
    /// @param path of `selectableFields` in the definition
    /// @param fields the `selectableFields` of the version
    /// @param openApi schema of the whole object
    public static List<FieldError> selectable(String path, JsonNode fields, JsonNode openApi) {
        List<FieldError> errors = new ArrayList<>();
        if (fields.size() > MAX_SELECTABLE) {
            errors.add(FieldError.tooMany(path, fields.size(), MAX_SELECTABLE));
        }
        for (int i = 0; i < fields.size(); i++) {
            String field = fields.get(i).path("jsonPath").asText("");
            RuleSchema found = at(RuleSchema.ofObject(openApi), field);
            boolean isMetadata = field.startsWith(".metadata");
            boolean isPlain =
                    switch (found.shape()) {
                        case TEXT, BYTES, TIMESTAMP, DURATION, INTEGER, BOOLEAN -> true;
                        case STRUCTURE, MAP, LIST, NUMBER, INT_OR_STRING, HIDDEN -> false;
                    };
            if (isMetadata || !isPlain) {
                errors.add(
                        FieldError.invalid(
                                path + "[" + i + "].jsonPath",
                                field,
                                isMetadata
                                        ? "must not point to fields in metadata"
                                        : "must point to a field of type string, boolean or"
                                                + " integer"));
            }
        }
        return errors;
    }

    /// The position of a schema in the schema of the whole object.
    ///
    /// @param uncorrelated path of the enclosing list whose elements can't be matched with their
    ///   previous values, if there is one
    /// @param bound maximum number of values of the schema in an object; empty if unbounded
    private record SchemaContext(Optional<String> uncorrelated, OptionalLong bound) {
        static final SchemaContext NONE = new SchemaContext(Optional.empty(), OptionalLong.of(1));

        /// The context of list elements or map values.
        SchemaContext within(String path, RuleSchema schema) {
            boolean isMap = schema.shape() == RuleSchema.Shape.MAP;
            JsonNode most = schema.node().path(isMap ? "maxProperties" : "maxItems");
            return new SchemaContext(
                    isMap || !schema.mapKeys().isEmpty()
                            ? uncorrelated
                            : uncorrelated.or(() -> Optional.of(path)),
                    bound.isPresent() && most.isNumber()
                            ? OptionalLong.of(
                                    SizeEstimate.product(
                                            bound.getAsLong(), Math.max(0, most.asLong())))
                            : OptionalLong.empty());
        }

        /// How often a rule of this schema is evaluated for an object at most.
        long times(RuleSchema schema) {
            return bound.orElseGet(() -> SchemaSizes.mostOften(schema));
        }
    }

    private void schema(String path, RuleSchema schema, SchemaContext context) {
        pattern(path + ".pattern", schema.node().path("pattern").asText(""));
        List<JsonNode> entries = schema.rules();
        for (int i = 0; i < entries.size(); i++) {
            count++;
            if (count <= MAX_RULES) {
                String place = path + ".x-kubernetes-validations[" + i + "]";
                rule(place, schema, entries.get(i), context);
            }
        }
        for (Map.Entry<String, RuleSchema> each : schema.properties().entrySet()) {
            schema(path + ".properties[" + each.getKey() + "]", each.getValue(), context);
        }
        boolean isMap = schema.shape() == RuleSchema.Shape.MAP;
        SchemaContext inside = context.within(path, schema);
        for (RuleSchema each : schema.items()) {
            schema(path + (isMap ? ".additionalProperties" : ".items"), each, inside);
        }
    }

    private void pattern(String path, String pattern) {
        try {
            Pattern.compile(pattern);
        } catch (PatternSyntaxException wrong) {
            invalid(
                    path,
                    pattern,
                    "must be a valid regular expression, but isn't: " + wrong.getMessage());
        }
    }

    private void rule(String path, RuleSchema schema, JsonNode entry, SchemaContext context) {
        ValidationRule rule = ValidationRule.of(entry);
        if (rule.rule().isEmpty()) {
            errors.add(FieldError.required(path + ".rule", "rule is not specified"));
            return;
        }
        message(path, rule);
        if (!rule.reason().isEmpty() && !ValidationRule.REASONS.contains(rule.reason())) {
            errors.add(
                    FieldError.notSupported(
                            path + ".reason", rule.reason(), ValidationRule.REASONS));
        }
        String field = rule.fieldPath();
        if (!field.isEmpty() && at(schema, field).node().isMissingNode()) {
            invalid(path + ".fieldPath", field, "fieldPath must be a valid path: no such field");
        }
        try {
            CompiledRule compiled = CompiledRule.compile(schema, rule);
            transition(path, compiled, entry, context.uncorrelated());
            cost(path, compiled, context.times(schema));
        } catch (EvaluationException wrong) {
            invalid(path + ".rule", rule.rule(), String.valueOf(wrong.getMessage()));
        }
    }

    private void cost(String path, CompiledRule rule, long times) {
        cost.add("rule", path + ".rule", SizeEstimate.product(rule.condition().cost(), times))
                .ifPresent(errors::add);
        rule.message()
                .flatMap(each ->
                        cost.add("messageExpression", path + ".messageExpression", each.cost()))
                .ifPresent(errors::add);
    }

    private void message(String path, ValidationRule rule) {
        if (rule.message().indexOf('\n') >= 0) {
            invalid(path + ".message", rule.message(), "message must not contain line breaks");
        }
        if (rule.message().length() > MAX_MESSAGE_CHARACTERS) {
            errors.add(FieldError.tooLong(path + ".message", MAX_MESSAGE_CHARACTERS));
        }
        if (rule.message().isEmpty() && rule.rule().indexOf('\n') >= 0) {
            errors.add(
                    FieldError.required(
                            path + ".message",
                            "message must be specified if rule contains line breaks"));
        }
    }

    private static RuleSchema at(RuleSchema schema, String fieldPath) {
        RuleSchema found = schema;
        for (String name : RulePath.parse(fieldPath).orElse(List.of(""))) {
            found = found.child(name);
        }
        return found;
    }

    private void transition(
            String path, CompiledRule rule, JsonNode entry, Optional<String> uncorrelated) {
        if (rule.isTransition() && uncorrelated.isPresent()) {
            invalid(
                    path + ".rule",
                    rule.source().rule(),
                    "oldSelf cannot be used on the uncorrelatable portion of the schema"
                            + " within "
                            + uncorrelated.get());
        }
        if (!rule.isTransition() && entry.has(ValidationRule.OPTIONAL_OLD_SELF)) {
            invalid(
                    path + "." + ValidationRule.OPTIONAL_OLD_SELF,
                    rule.source().optionalOldSelf(),
                    "may not be set if oldSelf is not used in rule");
        }
    }

    private void invalid(String path, Object value, String why) {
        errors.add(FieldError.invalid(path, value, why));
    }
}
