package io.leme.gateway.registry.cel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.ImmutableList;
import dev.cel.bundle.Cel;
import dev.cel.bundle.CelBuilder;
import dev.cel.common.CelValidationException;
import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypeProvider;
import dev.cel.common.types.SimpleType;
import io.leme.gateway.admission.match.RequestRule;
import io.leme.gateway.codec.schema.ObjectSchema;
import io.leme.gateway.codec.schema.SchemaCatalog;
import io.leme.gateway.meta.GroupVersionKind;
import io.leme.gateway.meta.GroupVersionResource;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.cel.schema.KindTypes;
import io.leme.gateway.registry.cel.schema.SchemaTypes;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;

/// Checks the expressions of a `ValidatingAdmissionPolicy` against the schemas of the kinds that it
/// names. As in Kubernetes, wildcards and subresources are not checked, nor more than ten kinds.
public record PolicyTypeChecker(ResourceCatalog catalog, SchemaCatalog schemas) {
    private static final int MAX_KINDS = 10;

    /// Returns the `status.typeChecking` for the `spec` of a policy.
    public ObjectNode check(JsonNode spec) {
        Map<GroupVersionKind, Cel> languages = new LinkedHashMap<>();
        for (GroupVersionKind kind : kinds(spec.at("/matchConstraints/resourceRules"))) {
            schemas.find(kind).ifPresent(schema -> languages.put(kind, language(schema, spec)));
        }
        ObjectNode result = JsonNodeFactory.instance.objectNode();
        JsonNode validations = spec.path("validations");
        for (int i = 0; i < validations.size(); i++) {
            for (String field : List.of("expression", "messageExpression")) {
                String text = validations.get(i).path(field).asText("");
                String warning = text.isEmpty() ? "" : warning(text, languages);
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

    private Cel language(ObjectSchema kind, JsonNode spec) {
        SchemaTypes.Typed object = KindTypes.of(kind);
        Optional<SchemaTypes.Typed> parameters =
                spec.path("paramKind") instanceof ObjectNode named
                        ? schemas.find(GroupVersionKind.of(named)).map(KindTypes::of)
                        : Optional.empty();
        ImmutableList.Builder<CelTypeProvider> types = ImmutableList.builder();
        types.add(RequestTypes.provider(), object.provider());
        parameters.ifPresent(each -> types.add(each.provider()));
        CelBuilder builder =
                RequestExpressions.builder()
                        .setTypeProvider(new CelTypeProvider.CombinedCelTypeProvider(types.build()))
                        .addVar("object", object.self())
                        .addVar("oldObject", object.self())
                        .addVar(
                                "params",
                                parameters.map(SchemaTypes.Typed::self).orElse(SimpleType.DYN))
                        .addVar("variables", SimpleType.DYN);
        Set<String> declared = new HashSet<>();
        for (JsonNode each : spec.path("variables")) {
            String name = "variables." + each.path("name").asText("");
            if (declared.add(name)) {
                builder.addVar(name, type(builder.build(), each.path("expression").asText("")));
            }
        }
        return builder.build();
    }

    /// Kubernetes does not warn of errors in variables.
    private static CelType type(Cel language, String expression) {
        try {
            return language.compile(expression).getAst().getResultType();
        } catch (CelValidationException _) {
            return SimpleType.DYN;
        }
    }

    private static String warning(String expression, Map<GroupVersionKind, Cel> languages) {
        StringJoiner warning = new StringJoiner("\n");
        languages.forEach((kind, language) -> {
            try {
                var _ = language.compile(expression).getAst();
            } catch (CelValidationException wrong) {
                String problem = CelLanguage.problem(language, expression, wrong);
                warning.add(
                        kind.group()
                                + "/"
                                + kind.version()
                                + ", Kind="
                                + kind.kind()
                                + ": "
                                + problem
                                + "\n");
            }
        });
        return warning.toString();
    }
}
