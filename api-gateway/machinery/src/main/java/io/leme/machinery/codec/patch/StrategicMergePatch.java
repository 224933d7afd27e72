package io.leme.machinery.codec.patch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.JsonEquality;
import io.leme.machinery.codec.schema.FieldSchema;
import io.leme.machinery.codec.schema.FieldSchema.MergeRule;
import io.leme.machinery.codec.schema.FieldType;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.GoText;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A strategic merge patch: like a JSON merge patch, but lists are merged element by element where
/// the schema says so, and directives (`$patch`, `$retainKeys`, `$deleteFromPrimitiveList/x`,
/// `$setElementOrder/x`) express what a merge can't.
///
/// @param patch not to be changed
/// @param schema of the patched kind
record StrategicMergePatch(ObjectNode patch, ObjectSchema schema) implements ObjectPatch {
    static final String DIRECTIVE = "$patch";
    private static final String RETAIN_KEYS = "$retainKeys";
    private static final String DELETE_FROM_LIST = "$deleteFromPrimitiveList/";
    private static final String ELEMENT_ORDER = "$setElementOrder/";
    private static final List<String> TYPE_FIELDS = List.of("kind", "apiVersion");

    @Override
    public Optional<JsonNode> document() {
        return Optional.of(patch);
    }

    /// The type in the patch is ignored, as in Kubernetes: clients patch `scale` with the kind of
    /// the workload.
    @Override
    public ObjectNode apply(ObjectNode current) {
        ObjectNode change = patch.deepCopy();
        for (String field : TYPE_FIELDS) {
            if (change.path(field).isTextual()) {
                change.remove(field);
            }
        }
        try {
            return mergeObject(current.deepCopy(), change, schema);
        } catch (DirectiveAsEntryException _) {
            throw ApiErrors.invalidPatch(GoText.map(patch), "unrecognized type: string");
        }
    }

    /// Kubernetes takes `$retainKeys` in a map that the object does not have for one of its
    /// entries.
    private static final class DirectiveAsEntryException extends RuntimeException {}

    /// The patch as Go prints a map.
    @Override
    public String shown(ObjectNode patched) {
        return GoText.map(patch);
    }

    /// Merges an object.
    ///
    /// @param target modified, and returned unless a directive replaces it
    /// @param change modified: directives are removed once they are handled
    /// @param known schema of the object; null if unknown
    static ObjectNode mergeObject(
            ObjectNode target, ObjectNode change, @Nullable ObjectSchema known) {
        JsonNode directive = change.remove(DIRECTIVE);
        if (directive != null && !directive.asText().equals("merge")) {
            return switch (directive.asText()) {
                case "replace" -> withoutDirectives(change);
                case "delete" -> JsonNodeFactory.instance.objectNode();
                default ->
                        throw ApiErrors.badRequest(
                                "Unknown patch type found: " + directive.asText());
            };
        }
        retainKeys(target, change);
        deleteFromLists(target, change);
        Map<String, ArrayNode> orders = ElementOrder.takeOrders(change, ELEMENT_ORDER);
        Map<String, ArrayNode> before = ElementOrder.lists(target, orders.keySet());
        for (Map.Entry<String, JsonNode> entry : change.properties()) {
            FieldSchema field = known == null ? null : known.field(entry.getKey());
            mergeField(target, entry.getKey(), entry.getValue(), field);
        }
        orders.forEach((name, order) ->
                ElementOrder.apply(target, name, order, before.get(name), mergeKey(known, name)));
        return target;
    }

    private static void mergeField(
            ObjectNode target, String name, JsonNode value, @Nullable FieldSchema field) {
        JsonNode present = target.get(name);
        if (value.isNull() || (present == null && value.has(DIRECTIVE))) {
            target.remove(name);
        } else if (value instanceof ObjectNode change && present instanceof ObjectNode object) {
            target.set(name, mergeObject(object, change, structure(field)));
        } else if (value instanceof ArrayNode change && present instanceof ArrayNode list) {
            target.set(name, mergeList(list, change, field));
        } else if (value.path(RETAIN_KEYS).isArray() && isMapOfStrings(field)) {
            throw new DirectiveAsEntryException();
        } else {
            target.set(name, cleaned(value));
        }
    }

    private static boolean isMapOfStrings(@Nullable FieldSchema field) {
        return field != null
                && field.type() instanceof FieldType.MapOf(FieldType values)
                && values == FieldType.Scalar.STRING;
    }

    private static JsonNode mergeList(
            ArrayNode list, ArrayNode change, @Nullable FieldSchema field) {
        MergeRule rule = field == null ? MergeRule.REPLACE : field.merge();
        if (field == null || !rule.merge()) {
            return cleaned(change);
        }
        if (rule.key().isEmpty()) {
            return ElementOrder.mergePlainValues(list, change);
        }
        return new MergeKeyList(rule.key().get(), elementSchema(field)).merge(list, change);
    }

    private static @Nullable ObjectSchema structure(@Nullable FieldSchema field) {
        return field != null && field.type() instanceof FieldType.Structure(ObjectSchema inner)
                ? inner
                : null;
    }

    private static @Nullable ObjectSchema elementSchema(FieldSchema field) {
        return field.type() instanceof FieldType.ListOf(FieldType.Structure(ObjectSchema inner))
                ? inner
                : null;
    }

    private static String mergeKey(@Nullable ObjectSchema known, String name) {
        FieldSchema field = known == null ? null : known.field(name);
        return field == null ? "" : field.merge().key().orElse("");
    }

    private static void retainKeys(ObjectNode target, ObjectNode change) {
        JsonNode directive = change.remove(RETAIN_KEYS);
        if (directive == null) {
            return;
        }
        if (!directive.isArray()) {
            throw ApiErrors.badRequest("invalid patch format of retainKeys directive");
        }

        Set<String> kept = new LinkedHashSet<>();
        directive.forEach(name -> kept.add(name.asText()));
        for (Map.Entry<String, JsonNode> entry : change.properties()) {
            String name = entry.getKey();
            boolean isDirective =
                    name.startsWith(DELETE_FROM_LIST) || name.startsWith(ELEMENT_ORDER);
            if (!isDirective && !entry.getValue().isNull() && !kept.contains(name)) {
                throw ApiErrors.badRequest("invalid patch format of retainKeys directive");
            }
        }
        target.retain(kept);
    }

    private static void deleteFromLists(ObjectNode target, ObjectNode change) {
        for (Map.Entry<String, ArrayNode> entry :
                ElementOrder.takeOrders(change, DELETE_FROM_LIST).entrySet()) {
            if (target.get(entry.getKey()) instanceof ArrayNode list) {
                Set<String> gone = new LinkedHashSet<>();
                entry.getValue().forEach(value -> gone.add(JsonEquality.key(value)));
                list.removeIf(value -> gone.contains(JsonEquality.key(value)));
            }
        }
    }

    /// Removes directives and nulls from a value that is added as a whole. An object with a
    /// `$patch` directive is about present ones, and is not added.
    static JsonNode cleaned(JsonNode value) {
        if (value instanceof ObjectNode object) {
            return withoutDirectives(object);
        }
        if (value instanceof ArrayNode array) {
            ArrayNode clean = JsonNodeFactory.instance.arrayNode();
            for (JsonNode element : array) {
                if (!element.has(DIRECTIVE)) {
                    clean.add(cleaned(element));
                }
            }
            return clean;
        }
        return value;
    }

    private static ObjectNode withoutDirectives(ObjectNode object) {
        ObjectNode clean = JsonNodeFactory.instance.objectNode();
        for (Map.Entry<String, JsonNode> entry : object.properties()) {
            boolean directive =
                    entry.getKey().equals(DIRECTIVE)
                            || entry.getValue().has(DIRECTIVE)
                            || entry.getKey().equals(RETAIN_KEYS)
                            || entry.getKey().startsWith(DELETE_FROM_LIST)
                            || entry.getKey().startsWith(ELEMENT_ORDER);
            if (!directive && !entry.getValue().isNull()) {
                clean.set(entry.getKey(), cleaned(entry.getValue()));
            }
        }
        return clean;
    }
}
