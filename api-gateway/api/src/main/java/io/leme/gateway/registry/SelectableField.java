package io.leme.gateway.registry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.ObjectMeta;
import java.util.List;
import java.util.function.Function;

/// A field that a field selector may name.
///
/// @param label for example `status.phase`
/// @param text reads the value of the field from an object
public record SelectableField(String label, Function<ObjectNode, String> text) {
    /// A field whose label is its path, read as text.
    public static SelectableField path(String label) {
        return at(label, label, "");
    }

    /// @param path of the field, its names separated by dots
    /// @param absent the value of an absent field
    public static SelectableField at(String label, String path, String absent) {
        String pointer = "/" + path.replace('.', '/');
        return new SelectableField(label, object -> object.at(pointer).asText(absent));
    }

    /// The value of a field by its label: `metadata.name`, `metadata.namespace`, or one of
    /// `fields`; empty for any other label.
    public static String text(List<SelectableField> fields, ObjectNode object, String label) {
        return switch (label) {
            case "metadata.name" -> ObjectMeta.of(object).name();
            case "metadata.namespace" -> ObjectMeta.of(object).namespace();
            default ->
                    fields.stream()
                            .filter(field -> field.label().equals(label))
                            .map(field -> field.text().apply(object))
                            .findFirst()
                            .orElse("");
        };
    }
}
