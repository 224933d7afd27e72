package io.leme.machinery.codec.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.text.SettledParts;
import io.leme.machinery.codec.text.SourceText;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/// Visits the structures of an object, outer ones first: the object itself and all nested
/// structures in its schema, including those in lists and maps.
///
/// Threads: any.
///
/// @param step returns whether the structure matches, which ends the visit
public record StructureVisitor(
        BiPredicate<ObjectNode, ObjectSchema> step, @Nullable SettledParts settled) {

    /// A visitor that skips the parts that it is known to leave as they are.
    ///
    /// @param change depends on nothing but its arguments, and may modify the structure
    public static StructureVisitor changing(
            BiConsumer<ObjectNode, ObjectSchema> change, @Nullable SettledParts settled) {
        return new StructureVisitor(
                (structure, schema) -> {
                    change.accept(structure, schema);
                    return false;
                },
                settled);
    }

    /// A visitor that stops at the first match, and skips the parts that are known to have none.
    ///
    /// @param test depends on nothing but its arguments
    public static StructureVisitor finding(
            BiPredicate<ObjectNode, ObjectSchema> test, SettledParts settled) {
        return new StructureVisitor(test, settled);
    }

    /// Calls `change` for every structure with its schema. It may modify the structure.
    public static void forEach(
            ObjectNode object, ObjectSchema schema, BiConsumer<ObjectNode, ObjectSchema> change) {
        changing(change, null).visit(object, schema);
    }

    /// @return whether a structure has matched
    public boolean visit(ObjectNode object, ObjectSchema schema) {
        if (step.test(object, schema)) {
            return true;
        }
        for (Map.Entry<String, JsonNode> entry : object.properties()) {
            if (entry.getValue().isContainerNode()) {
                FieldSchema field = schema.field(entry.getKey());
                if (field != null && visit(entry.getValue(), field.type())) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean visit(JsonNode value, FieldType type) {
        if (!hasStructures(type)) {
            return false;
        }
        SettledParts known = isWorthRemembering(value, type) ? settled : null;
        if (known != null && known.contains(value, this, type)) {
            return false;
        }
        boolean found =
                switch (type) {
                    case FieldType.Structure(ObjectSchema inner) ->
                            value instanceof ObjectNode object && visit(object, inner);
                    case FieldType.ListOf(FieldType element) -> visitEach(value, element);
                    case FieldType.MapOf(FieldType element) -> visitEach(value, element);
                    case FieldType.Scalar _, FieldType.Anything _ -> false;
                };
        if (!found && known != null) {
            known.add(value, this, type);
        }
        return found;
    }

    private boolean visitEach(JsonNode values, FieldType type) {
        for (JsonNode each : values) {
            if (visit(each, type)) {
                return true;
            }
        }
        return false;
    }

    /// Whether a value is an unchanged part that costs less to look up in [SettledParts] than to
    /// visit. Metadata and its entries of managers don't: most of their text is `fieldsV1`, which
    /// has no schema, and their times differ in each version.
    public static boolean isWorthRemembering(JsonNode value, FieldType type) {
        if (SourceText.of(value) == null) {
            return false;
        }
        FieldType item = type instanceof FieldType.ListOf(FieldType element) ? element : type;
        return !(item instanceof FieldType.Structure(ObjectSchema schema))
                || (schema.field("managedFields") == null && schema.field("fieldsV1") == null);
    }

    private static boolean hasStructures(FieldType type) {
        if (type instanceof FieldType.MapOf(FieldType element)) {
            return hasStructures(element);
        }
        return type instanceof FieldType.ListOf(FieldType element)
                ? hasStructures(element)
                : type instanceof FieldType.Structure;
    }
}
