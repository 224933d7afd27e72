package io.leme.gateway.admission.warning;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.format.StringFormat;
import io.leme.machinery.meta.status.GoText;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Warns of declarations in the schemas of a CustomResourceDefinition that have no effect.
final class DefinitionWarnings {
    private final List<String> formats = new ArrayList<>();
    private final Set<String> sets = new TreeSet<>();

    private DefinitionWarnings() {}

    /// @param old what this has already is not warned of again
    static void about(ObjectNode definition, @Nullable ObjectNode old, Consumer<String> warnings) {
        List<String> known = old == null ? List.of() : of(old);
        of(definition).stream().filter(each -> !known.contains(each)).forEach(warnings);
    }

    private static List<String> of(ObjectNode definition) {
        var found = new DefinitionWarnings();
        definition
                .at("/spec/versions")
                .forEach(each -> found.visit(each.at("/schema/openAPIV3Schema")));
        return Stream.concat(found.formats.stream(), found.sets.stream()).distinct().toList();
    }

    private void visit(JsonNode schema) {
        if (!schema.isObject()) {
            return;
        }
        String format = schema.path("format").asText("");
        if (!format.isEmpty() && !isRecognized(schema.path("type").asText(""), format)) {
            formats.add("unrecognized format " + GoText.quoted(format));
        }
        String items = schema.at("/items/type").asText("");
        if (schema.path("x-kubernetes-list-type").asText("").equals("set")
                && (items.equals("object") || items.equals("array"))) {
            sets.add(
                    "x-kubernetes-list-type: set for items of type "
                            + GoText.quoted(items)
                            + " is not supported by server-side apply or CEL validation rules");
        }
        Stream.of("items", "not", "additionalProperties").map(schema::path).forEach(this::visit);
        Stream.of("allOf", "anyOf", "oneOf", "properties")
                .flatMap(field -> schema.path(field).valueStream())
                .forEach(this::visit);
    }

    private static boolean isRecognized(String type, String format) {
        return switch (type) {
            case "", "string" -> StringFormat.named(format).isPresent();
            case "integer" -> format.equals("int32") || format.equals("int64");
            case "number" -> format.equals("float") || format.equals("double");
            default -> false;
        };
    }
}
