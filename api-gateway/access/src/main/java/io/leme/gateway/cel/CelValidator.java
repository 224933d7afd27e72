package io.leme.gateway.cel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionExpressions.EvaluationException;
import io.leme.gateway.cel.schema.RuleSchema;
import io.leme.machinery.codec.JsonEquality;
import io.leme.machinery.meta.status.ErrorLimits;
import io.leme.machinery.meta.status.FieldError;
import io.leme.machinery.meta.status.FieldErrors;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Evaluates the validation rules of one version of a custom kind.
///
/// Threads: any.
public final class CelValidator {
    private final SchemaNode root;

    private CelValidator(SchemaNode root) {
        this.root = root;
    }

    /// The rules of a schema and its nested schemas.
    ///
    /// @param unusable compile errors, which occur if another program stored the definition without
    ///   validating it
    /// @param checksUnchanged whether this schema or a nested one has transition rules or compile
    ///   errors
    private record SchemaNode(
            RuleSchema schema,
            List<CompiledRule> rules,
            List<String> unusable,
            Map<String, SchemaNode> properties,
            Optional<SchemaNode> items,
            boolean checksUnchanged) {}

    /// @param openApi schema of the complete object; must not be modified any more
    public static CelValidator compile(JsonNode openApi) {
        return new CelValidator(node(RuleSchema.ofObject(openApi)));
    }

    private static SchemaNode node(RuleSchema schema) {
        List<CompiledRule> rules = new ArrayList<>();
        List<String> unusable = new ArrayList<>();
        for (JsonNode each : schema.rules()) {
            try {
                rules.add(CompiledRule.compile(schema, ValidationRule.of(each)));
            } catch (EvaluationException wrong) {
                unusable.add("rule compile error: " + wrong.getMessage());
            }
        }
        Map<String, SchemaNode> properties = new LinkedHashMap<>();
        schema.properties()
                .forEach((name, inner) -> {
                    if (inner.hasRules()) {
                        properties.put(name, node(inner));
                    }
                });
        Optional<SchemaNode> items =
                schema.items().stream()
                        .filter(RuleSchema::hasRules)
                        .findFirst()
                        .map(CelValidator::node);
        boolean checksUnchanged =
                !unusable.isEmpty()
                        || rules.stream().anyMatch(CompiledRule::isTransition)
                        || Stream.concat(properties.values().stream(), items.stream())
                                .anyMatch(SchemaNode::checksUnchanged);
        return new SchemaNode(schema, rules, unusable, properties, items, checksUnchanged);
    }

    /// Returns the violations of an object. As in Kubernetes, values that an update leaves
    /// unchanged are checked by transition rules only.
    ///
    /// @param old the previous object; null on create
    /// @param nanoClock limits the evaluation time
    public List<FieldError> check(
            ObjectNode object, @Nullable ObjectNode old, LongSupplier nanoClock) {
        var budget = new RuntimeCostBudget(nanoClock);
        List<FieldError> errors =
                FieldErrors.collect(
                        found -> new Run(budget, found, true, false).check("", root, object, old));
        if (budget.isExceeded()) {
            errors.add(
                    FieldError.invalid(
                            "<nil>",
                            "",
                            "validation failed due to running out of cost budget, no further"
                                    + " validation rules will be run"));
        }
        return errors;
    }

    /// Returns the violations of the defaults in a schema, each as an unchanged value and as a new
    /// one. As in Kubernetes, those of the values of maps are not checked.
    ///
    /// @param path of the schema in its definition
    /// @param openApi has valid rules, and defaults of the right types
    public static List<FieldError> checkDefaults(String path, JsonNode openApi) {
        return FieldErrors.collect(errors ->
                new Run(new RuntimeCostBudget(() -> 0), errors, false, false)
                        .defaults(path, RuleSchema.ofObject(openApi), null));
    }

    /// The validation of one object.
    ///
    /// @param ratchets whether unchanged values are checked by transition rules only
    /// @param unchanged whether it is inside an unchanged value. That counts also for the items of
    ///   a list without keys, which have no previous values of their own.
    private record Run(
            RuntimeCostBudget budget,
            List<FieldError> errors,
            boolean ratchets,
            boolean unchanged) {
        /// @param compiled null unless an enclosing schema has a default
        void defaults(String path, RuleSchema schema, @Nullable SchemaNode compiled) {
            if (!schema.hasRules()) {
                return;
            }
            SchemaNode node = compiled;
            JsonNode value = schema.node().get("default");
            if (value != null) {
                node = node == null ? node(schema) : node;
                int before = errors.size();
                check(path + ".default", node, value, value);
                if (errors.size() == before) {
                    check(path + ".default", node, value, null);
                }
            }
            for (Map.Entry<String, RuleSchema> each : schema.properties().entrySet()) {
                defaults(
                        ErrorLimits.path(path + ".properties[" + each.getKey() + "]"),
                        each.getValue(),
                        node == null ? null : node.properties().get(each.getKey()));
            }
            if (schema.shape() == RuleSchema.Shape.LIST) {
                defaults(
                        path + ".items",
                        schema.item(),
                        node == null ? null : node.items().orElse(null));
            }
        }

        void check(String path, SchemaNode node, JsonNode value, @Nullable JsonNode old) {
            if (value.isNull() || (unchanged && !node.checksUnchanged()) || budget.isExceeded()) {
                return;
            }
            if (ratchets && !unchanged && value.equals(old)) {
                new Run(budget, errors, true, true).check(path, node, value, old);
                return;
            }
            for (String wrong : node.unusable()) {
                errors.add(FieldError.invalid(path, node.schema().typeName(), wrong));
            }
            for (CompiledRule rule : node.rules()) {
                if (!budget.isExceeded() && (rule.isTransition() || !unchanged)) {
                    rule.check(path, value, old, budget).ifPresent(errors::add);
                }
            }
            if (value.isArray()) {
                node.items().ifPresent(items -> elements(path, items, node, value, old));
            } else if (value.isObject()) {
                node.items().ifPresent(items -> values(path, items, value, old));
                node.properties()
                        .forEach((name, inner) -> {
                            if (value.has(name)) {
                                check(
                                        RulePath.field(path, name),
                                        inner,
                                        value.get(name),
                                        at(old, name));
                            }
                        });
            }
        }

        private void values(String path, SchemaNode inner, JsonNode map, @Nullable JsonNode old) {
            for (Map.Entry<String, JsonNode> each : map.properties()) {
                String name = each.getKey();
                check(
                        ErrorLimits.path(RulePath.key(path, name)),
                        inner,
                        each.getValue(),
                        at(old, name));
            }
        }

        private void elements(
                String path,
                SchemaNode inner,
                SchemaNode list,
                JsonNode value,
                @Nullable JsonNode old) {
            List<String> keys = list.schema().mapKeys();
            Map<String, JsonNode> before = new LinkedHashMap<>();
            if (old != null && !keys.isEmpty()) {
                old.forEach(each -> before.put(key(each, keys), each));
            }
            for (int i = 0; i < value.size(); i++) {
                JsonNode element = value.get(i);
                check(
                        path + "[" + i + "]",
                        inner,
                        element,
                        before.isEmpty() ? null : before.get(key(element, keys)));
            }
        }

        private static String key(JsonNode element, List<String> names) {
            return names.stream()
                    .map(element::path)
                    .map(JsonEquality::key)
                    .collect(Collectors.joining());
        }

        private static @Nullable JsonNode at(@Nullable JsonNode old, String name) {
            JsonNode value = old == null ? null : old.get(name);
            return value == null || value.isNull() ? null : value;
        }
    }
}
