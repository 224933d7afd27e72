package io.leme.machinery.codec.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.text.SettledParts;

/// Removes zeros, empty texts, empty lists and empty maps where Kubernetes treats them like absent
/// fields (`omitempty`). Typed clients never send such fields, so they must not be stored either:
/// an object that a typed client reads and writes back has to stay the same.
public final class ZeroFields {
    private final StructureVisitor visitor;

    /// @param settled remembers the parts without such fields
    public ZeroFields(SettledParts settled) {
        this.visitor = StructureVisitor.changing(ZeroFields::removeOwn, settled);
    }

    /// Removes the fields; elements of lists and maps are always kept.
    ///
    /// @param object changed in place
    /// @param schema of the object
    public void removeFrom(ObjectNode object, ObjectSchema schema) {
        visitor.visit(object, schema);
    }

    private static void removeOwn(ObjectNode structure, ObjectSchema schema) {
        structure
                .properties()
                .removeIf(entry -> {
                    FieldSchema field = schema.field(entry.getKey());
                    return field != null && !field.keepsZero() && isZero(entry.getValue());
                });
    }

    private static boolean isZero(JsonNode value) {
        return switch (value.getNodeType()) {
            case STRING -> value.textValue().isEmpty();
            case NUMBER -> value.doubleValue() == 0;
            case BOOLEAN -> !value.booleanValue();
            case ARRAY, OBJECT -> value.isEmpty();
            case NULL, MISSING, BINARY, POJO -> false;
        };
    }
}
