package io.leme.machinery.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.leme.machinery.codec.schema.FieldSchema;
import io.leme.machinery.codec.schema.FieldType;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.codec.schema.StructureVisitor;
import io.leme.machinery.codec.text.SettledParts;
import io.leme.machinery.meta.format.Quantity;
import io.leme.machinery.meta.status.ErrorLimits;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Fits a tree to its schema, in place. Unknown fields are reported and removed, nulls are removed
/// or replaced by zero values, and a value of the wrong type is refused. In custom kinds it stays,
/// because the validation of their schema reports it.
final class SchemaPruning {
    /// A value does not fit the type of its field.
    static final class MistypedException extends RuntimeException {
        MistypedException(String message) {
            super(message, null, false, false);
        }
    }

    /// The position of a value. Its text is needed for errors only.
    ///
    /// @param outer position of the structure, map or list that contains the value; null for the
    ///   object itself
    /// @param step field name, key of a map, or index in brackets
    /// @param field whether the step is a field
    /// @param owner structure that contains the field
    private record Place(@Nullable Place outer, Object step, boolean field, ObjectSchema owner) {
        static Place root(ObjectSchema schema) {
            return new Place(null, "", false, schema);
        }

        Place field(String name, ObjectSchema newOwner) {
            return new Place(this, name, true, newOwner);
        }

        Place element(Object keyOrIndex) {
            return new Place(this, keyOrIndex, false, owner);
        }

        /// With keys and indices, for unknown fields: `spec.containers[0].foo`.
        String path() {
            return ErrorLimits.path(text(true));
        }

        /// The value at this position of another object; a missing node if it has none.
        JsonNode in(JsonNode root) {
            if (outer == null) {
                return root;
            }
            JsonNode parent = outer.in(root);
            return step instanceof Integer index
                    ? parent.path(index)
                    : parent.path(step.toString());
        }

        private String text(boolean withElements) {
            if (outer == null) {
                return "";
            }
            String before = ErrorLimits.path(outer.text(withElements));
            if (!field && !withElements) {
                return before;
            }
            if (step instanceof Integer index) {
                return before + "[" + index + "]";
            }
            return before.isEmpty() ? step.toString() : before + "." + step;
        }
    }

    private enum Step {
        OF_OBJECT,
        OF_CONFIGURATION
    }

    private final List<String> unknown = new ArrayList<>();
    private final boolean configuration;
    private final boolean applied;
    private final JsonNode stored;
    private final SettledParts settled;

    /// How many values were accepted only because they are stored.
    private int tolerated;

    private SchemaPruning(
            boolean configuration, boolean applied, JsonNode stored, SettledParts settled) {
        this.applied = applied;
        this.settled = settled;
        this.configuration = configuration;
        this.stored = stored;
    }

    /// @param stored object whose scalar values are accepted at their places, whatever they are
    static SchemaPruning ofObject(JsonNode stored, SettledParts settled) {
        return new SchemaPruning(false, false, stored, settled);
    }

    /// Like [#ofObject], for the result of a server-side apply.
    static SchemaPruning ofApplied(JsonNode stored, SettledParts settled) {
        return new SchemaPruning(false, true, stored, settled);
    }

    /// Only checks quantities, and does not make them canonical.
    static SchemaPruning ofConfiguration(SettledParts settled) {
        return new SchemaPruning(true, true, MissingNode.getInstance(), settled);
    }

    /// Whether the nulls of a custom kind are left to its validation, as server-side apply does.
    boolean keepsCustomNulls() {
        return applied;
    }

    /// Paths of the first dropped fields.
    List<String> unknown() {
        return unknown;
    }

    /// @param object changed
    void prune(ObjectNode object, ObjectSchema schema) {
        structure(object, schema, Place.root(schema));
    }

    private void structure(ObjectNode object, ObjectSchema schema, Place place) {
        Iterator<Map.Entry<String, JsonNode>> entries = object.properties().iterator();
        while (entries.hasNext()) {
            Map.Entry<String, JsonNode> entry = entries.next();
            JsonNode fitted = field(entry, schema, place);
            if (fitted == null) {
                entries.remove();
            } else {
                replace(entry, fitted);
            }
        }
    }

    /// The value that a field of a structure keeps or gets; null if the field is to be removed.
    private @Nullable JsonNode field(
            Map.Entry<String, JsonNode> entry, ObjectSchema schema, Place place) {
        String name = entry.getKey();
        JsonNode value = entry.getValue();
        FieldSchema field = schema.field(name);
        if (field != null) {
            if (value.isNull()) {
                return keepsNull(schema, name) ? value : null;
            }
            JsonNode fitted = value(value, field.type(), place.field(name, schema));
            return fitted.isNull() ? null : fitted;
        }
        boolean isType =
                place.outer() == null && (name.equals("kind") || name.equals("apiVersion"));
        if (isType || schema.isOpen()) {
            return value;
        }
        if (unknown.size() < ErrorLimits.MAX_PROBLEMS) {
            unknown.add(place.field(name, schema).path());
        }
        return null;
    }

    /// A null in a custom kind is kept or dropped by its schema, see [CustomValues]. One in a
    /// configuration is a value that its manager owns.
    private boolean keepsNull(ObjectSchema owner, String name) {
        return (configuration || owner.openApi().isPresent()) && !name.equals("metadata");
    }

    @SuppressWarnings("ReferenceEquality") // Most values are the same node.
    private static void replace(Map.Entry<String, JsonNode> entry, JsonNode value) {
        if (entry.getValue() != value) {
            entry.setValue(value);
        }
    }

    /// @param value not null in JSON
    /// @return the same value, or what replaces it
    private JsonNode value(JsonNode value, FieldType type, Place place) {
        if (isCustom(type, place) && !hasShape(value, type)) {
            return value;
        }
        if (type instanceof FieldType.Scalar
                || type instanceof FieldType.Anything
                || !StructureVisitor.isWorthRemembering(value, type)) {
            return fitted(value, type, place);
        }
        Step step = configuration ? Step.OF_CONFIGURATION : Step.OF_OBJECT;
        if (!settled.contains(value, step, type)) {
            int before = tolerated;
            fitted(value, type, place);
            if (tolerated == before) {
                settled.add(value, step, type);
            }
        }
        return value;
    }

    /// Containers are changed in place.
    private JsonNode fitted(JsonNode value, FieldType type, Place place) {
        return switch (type) {
            case FieldType.Scalar scalar -> scalar(value, scalar, place);
            case FieldType.Anything anything -> value;
            case FieldType.Structure(ObjectSchema inner) -> {
                structure(asObject(value, type, place), inner, place);
                yield value;
            }
            case FieldType.MapOf(FieldType element) ->
                    map(asObject(value, type, place), element, place);
            case FieldType.ListOf(FieldType element) -> list(value, element, place);
        };
    }

    /// A stored value stays as it is, because its canonical form may have changed since, and a
    /// patch of another field would then change one that is immutable.
    private JsonNode scalar(JsonNode value, FieldType.Scalar type, Place place) {
        try {
            JsonNode canonical = ScalarRules.checked(value, type, () -> at(place));
            boolean kept =
                    canonical.equals(value)
                            || (configuration && type == FieldType.Scalar.QUANTITY)
                            || isStored(value, place);
            return kept ? value : canonical;
        } catch (MistypedException mistyped) {
            if (isStored(value, place)) {
                return value;
            }
            throw mistyped;
        }
    }

    private boolean isStored(JsonNode value, Place place) {
        boolean same = place.in(stored).equals(value);
        if (same) {
            tolerated++;
        }
        return same;
    }

    private static boolean isCustom(FieldType type, Place place) {
        ObjectSchema schema =
                type instanceof FieldType.Structure(ObjectSchema inner) ? inner : place.owner();
        return schema.openApi().isPresent();
    }

    private static boolean hasShape(JsonNode value, FieldType type) {
        return switch (type) {
            case FieldType.Structure _, FieldType.MapOf _ -> value.isObject();
            case FieldType.ListOf _ -> value.isArray();
            case FieldType.Scalar _, FieldType.Anything _ -> true;
        };
    }

    private ObjectNode map(ObjectNode map, FieldType element, Place place) {
        for (Map.Entry<String, JsonNode> entry : map.properties()) {
            JsonNode fitted = element(entry.getValue(), element, place.element(entry.getKey()));
            boolean rounded = element == FieldType.Scalar.QUANTITY && !configuration;
            replace(entry, rounded ? ofResource(fitted) : fitted);
        }
        return map;
    }

    /// All maps of quantities are amounts of resources.
    private static JsonNode ofResource(JsonNode quantity) {
        String text = quantity.asText("");
        String rounded = Quantity.ofResource(text);
        return rounded.equals(text) ? quantity : TextNode.valueOf(rounded);
    }

    @SuppressWarnings("ReferenceEquality") // Most elements are the same node.
    private ArrayNode list(JsonNode value, FieldType element, Place place) {
        if (!(value instanceof ArrayNode list)) {
            throw ScalarRules.mistyped(value, "[]" + ScalarRules.goType(element), at(place));
        }

        for (int i = 0; i < list.size(); i++) {
            JsonNode before = list.get(i);
            JsonNode after = element(before, element, place.element(i));
            if (before != after) {
                list.set(i, after);
            }
        }
        return list;
    }

    private JsonNode element(JsonNode value, FieldType type, Place place) {
        return value.isNull() ? zero(type) : value(value, type, place);
    }

    /// Replacement of a null in a list or map: Go's zero value, but null itself in custom kinds.
    private static JsonNode zero(FieldType element) {
        return switch (element) {
            case FieldType.Structure(ObjectSchema inner) when inner.openApi().isEmpty() ->
                    JsonNodeFactory.instance.objectNode();
            case FieldType.Scalar scalar ->
                    switch (scalar) {
                        case STRING, BYTES -> TextNode.valueOf("");
                        case INT32, INT64, NUMBER, INT_OR_STRING -> IntNode.valueOf(0);
                        case BOOLEAN -> BooleanNode.FALSE;
                        case QUANTITY -> TextNode.valueOf("0");
                        case DURATION -> TextNode.valueOf("0s");
                        case TIME, MICRO_TIME -> NullNode.instance;
                    };
            case FieldType.Structure _, FieldType.Anything _ -> NullNode.instance;
            case FieldType.ListOf _, FieldType.MapOf _ -> NullNode.instance;
        };
    }

    private static ObjectNode asObject(JsonNode value, FieldType type, Place place) {
        if (value instanceof ObjectNode object) {
            return object;
        }

        throw ScalarRules.mistyped(value, ScalarRules.goType(type), at(place));
    }

    /// Go's error texts name the innermost structure and the path without keys and indices.
    private static String at(Place place) {
        String owner = place.owner().name();
        return owner.substring(owner.lastIndexOf('.') + 1) + "." + place.text(false);
    }
}
