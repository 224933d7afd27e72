package io.leme.gateway.cel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cel.common.types.SimpleType;
import io.leme.gateway.admission.AdmissionExpressions.EvaluationException;
import io.leme.gateway.admission.match.RequestRule;
import io.leme.gateway.cel.schema.KindTypes;
import io.leme.gateway.cel.schema.SchemaTypes;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.codec.schema.SchemaCatalog;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.GroupVersionResource;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;

/// Checks the expressions of a `ValidatingAdmissionPolicy` against the schemas of the kinds that it
/// names. As in Kubernetes, wildcards and subresources are not checked, nor more than ten kinds.
public record PolicyTypeChecker(ResourceCatalog catalog, SchemaCatalog schemas) {
    private static final int MAX_KINDS = 10;

    /// Returns the `status.typeChecking` for the `spec` of a policy.
    public ObjectNode check(JsonNode spec) {
        Map<GroupVersionKind, PolicyScope> scopes = new LinkedHashMap<>();
        for (GroupVersionKind kind : kinds(spec.at("/matchConstraints/resourceRules"))) {
            schemas.find(kind).ifPresent(schema -> scopes.put(kind, scope(schema, spec)));
        }
        ObjectNode result = JsonNodeFactory.instance.objectNode();
        JsonNode validations = spec.path("validations");
        for (int i = 0; i < validations.size(); i++) {
            for (String field : List.of("expression", "messageExpression")) {
                String text = validations.get(i).path(field).asText("");
                String warning = text.isEmpty() ? "" : warning(text, scopes);
                if (!warning.isEmpty()) {
                    result.withArrayProperty("expressionWarnings")
                            .addObject()
                            .put("fieldRef", "spec.validations[" + i + "]." + field)
                            .put("warning", warning);
                }
            }
        }
        return result;
    }

    private List<GroupVersionKind> kinds(JsonNode rules) {
        List<RequestRule> named = rules.valueStream().map(RequestRule::of).toList();
        return catalog.all().stream()
                .map(Resource::definition)
                .filter(each -> named.stream().anyMatch(rule -> names(rule, each.resource())))
                .map(ResourceDefinition::kind)
                .sorted(
                        Comparator.comparing(GroupVersionKind::group)
                                .thenComparing(GroupVersionKind::version)
                                .thenComparing(GroupVersionKind::kind))
                .limit(MAX_KINDS)
                .toList();
    }

    private static boolean names(RequestRule rule, GroupVersionResource resource) {
        return rule.groups().contains(resource.group())
                && rule.versions().contains(resource.version())
                && rule.resources().contains(resource.resource());
    }

    private PolicyScope scope(ObjectSchema kind, JsonNode spec) {
        SchemaTypes.Typed object = KindTypes.of(kind);
        Optional<SchemaTypes.Typed> parameters =
                spec.path("paramKind") instanceof ObjectNode named
                        ? schemas.find(GroupVersionKind.of(named)).map(KindTypes::of)
                        : Optional.empty();
        var scope =
                new PolicyScope(
                        object.self(),
                        Optional.of(parameters.map(SchemaTypes.Typed::self).orElse(SimpleType.DYN)),
                        List.of(object.provider(), parameters.orElse(object).provider()));
        for (JsonNode each : spec.path("variables")) {
            scope.declare(each.path("name").asText(""), each.path("expression").asText(""));
        }
        return scope;
    }

    private static String warning(String expression, Map<GroupVersionKind, PolicyScope> scopes) {
        StringJoiner warning = new StringJoiner("\n");
        scopes.forEach((kind, scope) -> {
            try {
                var _ = scope.type(expression);
            } catch (EvaluationException wrong) {
                String type = kind.group() + "/" + kind.version() + ", Kind=" + kind.kind();
                warning.add(type + ": " + wrong.getMessage() + "\n");
            }
        });
        return warning.toString();
    }
}
