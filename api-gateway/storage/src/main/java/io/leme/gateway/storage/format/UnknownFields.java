package io.leme.gateway.storage.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.schema.FieldSchema;
import io.leme.machinery.codec.schema.FieldType;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.codec.schema.OwnershipGranularity;
import io.leme.machinery.codec.schema.StructureVisitor;
import java.util.List;
import java.util.Map;

/// The fields of a stored object that its schema does not have, because a newer Kubernetes wrote
/// them. They stay with their structure for as long as an update keeps that.
///
/// @param stored the object with these fields
/// @param shown the object as clients see it: without them, and with defaults
/// @param encoding of the value
record UnknownFields(
        ObjectNode stored, ObjectNode shown, ObjectSchema schema, StorageEncoding encoding) {
    static boolean isUnknown(String name, ObjectSchema schema) {
        return !schema.isOpen()
                && schema.field(name) == null
                && !name.equals("kind")
                && !name.equals("apiVersion");
    }

    static boolean existIn(ObjectNode object, ObjectSchema schema) {
        return existIn(object, new FieldType.Structure(schema));
    }

    private static boolean existIn(JsonNode value, FieldType type) {
        return switch (type) {
            case FieldType.Structure(ObjectSchema inner) -> existInStructure(value, inner);
            case FieldType.ListOf(FieldType element) -> existInElements(value, element);
            case FieldType.MapOf(FieldType element) -> existInElements(value, element);
            case FieldType.Scalar _, FieldType.Anything _ -> false;
        };
    }

    private static boolean existInStructure(JsonNode structure, ObjectSchema schema) {
        for (Map.Entry<String, JsonNode> member : structure.properties()) {
            FieldSchema field = schema.field(member.getKey());
            if (field == null
                    ? isUnknown(member.getKey(), schema)
                    : existIn(member.getValue(), field.type())) {
                return true;
            }
        }
        return false;
    }

    private static boolean existInElements(JsonNode container, FieldType type) {
        for (JsonNode element : container) {
            if (existIn(element, type)) {
                return true;
            }
        }
        return false;
    }

    /// A copy of the object with known fields only.
    static ObjectNode removedFrom(ObjectNode object, ObjectSchema schema) {
        ObjectNode copy = object.deepCopy();
        StructureVisitor.forEach(
                copy,
                schema,
                (structure, type) ->
                        structure.properties().removeIf(each -> isUnknown(each.getKey(), type)));
        return copy;
    }

    /// @param next the new state of the object; not changed
    /// @return that state with these fields; it shares parts with `next`
    ObjectNode addedTo(ObjectNode next) {
        return new Place(stored, shown).structure(next, schema);
    }

    /// One value in both forms of the old object.
    private record Place(JsonNode stored, JsonNode shown) {
        Place member(String name) {
            return new Place(stored.path(name), shown.path(name));
        }

        /// A value that the update leaves alone is kept as it was stored, without defaults. They
        /// may depend on unknown fields: a volume of an unknown type looks like an `emptyDir`.
        JsonNode value(JsonNode next, FieldType type, List<String> keys) {
            if (!existIn(stored, type)) {
                return next;
            }
            if (next.equals(shown)) {
                return stored;
            }
            return switch (type) {
                case FieldType.Structure(ObjectSchema inner)
                        when next instanceof ObjectNode object ->
                        structure(object, inner);
                case FieldType.MapOf(FieldType element) when next instanceof ObjectNode map ->
                        map(map, element);
                case FieldType.ListOf(FieldType element) when next instanceof ArrayNode list ->
                        list(list, element, keys);
                case FieldType _ -> next;
            };
        }

        ObjectNode structure(ObjectNode next, ObjectSchema schema) {
            ObjectNode result = JsonNodeFactory.instance.objectNode();
            next.forEachEntry((name, value) -> {
                FieldSchema field = schema.field(name);
                result.set(
                        name,
                        field == null
                                ? value
                                : member(name).value(value, field.type(), keys(field)));
            });
            stored.forEachEntry((name, value) -> {
                if (isUnknown(name, schema)) {
                    result.set(name, value);
                }
            });
            return result;
        }

        private ObjectNode map(ObjectNode next, FieldType type) {
            ObjectNode result = JsonNodeFactory.instance.objectNode();
            next.forEachEntry(
                    (key, value) -> result.set(key, member(key).value(value, type, List.of())));
            return result;
        }

        private ArrayNode list(ArrayNode next, FieldType type, List<String> keys) {
            int[] origins = ElementOrigins.find(shown, next, keys);
            ArrayNode result = JsonNodeFactory.instance.arrayNode();
            for (int i = 0; i < origins.length; i++) {
                var origin = new Place(stored.path(origins[i]), shown.path(origins[i]));
                result.add(origin.value(next.get(i), type, List.of()));
            }
            return result;
        }

        /// The fields that identify the elements of a list.
        private static List<String> keys(FieldSchema list) {
            return list.ownership() instanceof OwnershipGranularity.ByKey(List<String> keys)
                    ? keys
                    : list.merge().key().stream().toList();
        }
    }
}
