package io.leme.gateway.kind.validation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.codec.schema.FieldSchema;
import io.leme.machinery.codec.schema.FieldType;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.meta.BundledText;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.status.FieldError;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Blocks are parsed at their first use, and a misspelt field reads as absent, so the tables are
/// checked here against the schemas. `MistakesTest` checks the errors that they report.
class RuleTableTest extends EngineFixture {
    private final Map<String, FieldType> messages = new HashMap<>();
    private final Map<String, FieldType> kinds = new HashMap<>();
    private final Set<String> fieldNames = new HashSet<>();

    /// Not reached from a definition, which holds its schemas as any JSON.
    private final ObjectSchema openApi =
            schemas.find(new GroupVersionKind("apiextensions.k8s.io", "v1", "JSONSchemaProps"))
                    .orElseThrow();

    RuleTableTest() {
        collect(new FieldType.Structure(openApi));
        for (Resource each : catalog.all()) {
            GroupVersionKind kind = each.definition().kind();
            var type = new FieldType.Structure(schemas.find(kind).orElseThrow());
            kinds.putIfAbsent(kind.kind(), type);
            collect(type);
        }
    }

    @Test
    void theRulesOfAMessageNameItsFieldsWhateverTheGates() {
        String text = BundledText.read(RuleTable.class, "rules.txt");
        var table = new RuleTable(text.replaceAll("(?m)^  \\[\\S+ ", "  "));

        assertThat(messages.keySet()).containsAll(table.names());
        assertThat(
                        table.names().stream()
                                .filter(name -> !fit(table.block(name), messages.get(name))))
                .isEmpty();
    }

    @Test
    void everyOtherBlockFitsItsKindOrSomeType() {
        assertThat(RuleTable.OF_KINDS.names().stream().filter(name -> !fitsAnywhere(name)))
                .isEmpty();
    }

    @Test
    void misspeltFieldsAndBlocksAreFound() {
        for (String line :
                List.of(
                        "spec.nodename required",
                        "spec required if statuss",
                        "spec @none",
                        "spec[] required",
                        "spec invalid=\"$(sepc)\"")) {
            assertThat(fit(List.of(FieldRuleLine.parse(line, List.of())), kinds.get("Pod")))
                    .as(line)
                    .isFalse();
        }
    }

    @Test
    void errorsComeInTheOrderOfElementsAndThenOfLines() {
        var table =
                new RuleTable(
                        """
                        block
                          ports[]
                            name duplicate if repeated(name)
                            else name required enum=a
                              * invalid=-="not with $(^type)" if ^type
                            port as=* range=1.. unless name=b
                        """);
        JsonNode spec = tree("{'type':'T','ports':[{'name':'a','port':0},{'name':'a'},{}]}");
        List<FieldError> errors = new ArrayList<>();

        FieldRuleLine.checkAll(table.block("block"), ValidatedField.root(spec, errors), Set.of());

        assertThat(errors)
                .map(FieldError::toString)
                .containsExactly(
                        "ports[0].name: Invalid value: not with T",
                        "ports[0]: Invalid value: 0: must be greater than or equal to 1",
                        "ports[1].name: Duplicate value: \"a\"",
                        "ports[2].name: Required value");
    }

    private void collect(FieldType type) {
        if (type instanceof FieldType.ListOf(FieldType element)) {
            collect(element);
        } else if (type instanceof FieldType.Structure(ObjectSchema schema)
                && messages.putIfAbsent(schema.name(), type) == null) {
            fieldNames.addAll(schema.fields().keySet());
            schema.fields().values().forEach(field -> collect(field.type()));
        }
    }

    private boolean fitsAnywhere(String name) {
        List<FieldRuleLine> lines = RuleTable.OF_KINDS.block(name);
        return Character.isUpperCase(name.charAt(0))
                ? fit(lines, kinds.get(name.replaceFirst(":(create|status)$", "")))
                : messages.values().stream().anyMatch(type -> fit(lines, type));
    }

    private boolean fit(List<FieldRuleLine> lines, @Nullable FieldType structure) {
        return structure != null && lines.stream().allMatch(line -> fits(line, structure));
    }

    private boolean fits(FieldRuleLine line, FieldType structure) {
        List<RuleFieldPath> read = new ArrayList<>();
        List<FieldRuleLine> below = new ArrayList<>(line.nested());
        for (RuleCondition condition : line.conditions()) {
            read.addAll(List.of(condition.paths()));
            Stream.of(condition.operands()).forEach(each -> addPaths(each, read));
        }
        for (FieldRule rule : line.rules()) {
            addPaths(RuleText.parse(rule.operand() + rule.why()), read);
            if (rule.name().startsWith("@")
                    && !below.addAll(RuleTable.OF_KINDS.block(rule.name().substring(1)))) {
                return false;
            }
        }
        return read.stream().allMatch(path -> typeOf(path, structure) != null)
                && Stream.of(line.paths()).allMatch(path -> fit(below, typeOf(path, structure)));
    }

    private @Nullable FieldType typeOf(RuleFieldPath path, FieldType structure) {
        FieldType type = path.enclosing() ? new FieldType.Anything() : structure;
        for (var step = path.first(); step != null; step = step.next()) {
            type =
                    switch (type) {
                        case FieldType.Structure(ObjectSchema schema) -> {
                            boolean items = schema.name().endsWith("JSONSchemaPropsOrArray");
                            FieldSchema field = (items ? openApi : schema).field(step.name());
                            yield field == null ? null : field.type();
                        }
                        case FieldType.ListOf(FieldType element) ->
                                step.isEachElement() ? element : null;
                        case FieldType.MapOf(FieldType value) -> value;
                        case FieldType.Anything _ ->
                                step.bracketed() || fieldNames.contains(step.name()) ? type : null;
                        case FieldType.Scalar _ -> null;
                    };
            if (type == null) {
                return null;
            }
        }
        return type;
    }

    private static void addPaths(@Nullable RuleText text, List<RuleFieldPath> paths) {
        if (text != null && text.path() != null) {
            paths.add(text.path());
            addPaths(text.rest(), paths);
        }
    }
}
