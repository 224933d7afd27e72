package io.leme.gateway.kind.custom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.text.JsonCursor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Removes from a stored value the fields that an OpenAPI schema does not have, and the nulls that
/// it neither allows nor has a default for. Unlike the decoder of requests it refuses nothing.
///
/// Threads: any.
final class FieldPruning implements ApiObject.Completion {
    private static final List<String> ENVELOPE = List.of("apiVersion", "kind", "metadata");
    private static final FieldPruning ANYTHING =
            new FieldPruning(MissingNode.getInstance(), Unknown.KEPT_AT_ANY_DEPTH, false);

    private final Map<String, FieldPruning> properties;

    /// Of the fields that are no properties; null if they are unknown.
    private final @Nullable FieldPruning others;

    private final @Nullable FieldPruning items;
    private final boolean open;
    private final boolean nullable;
    private final boolean hasDefault;
    private final long defaultedProperties;

    /// What the enclosing schema says about unknown fields.
    private enum Unknown {
        PRUNED,
        KEPT,
        KEPT_AT_ANY_DEPTH
    }

    private FieldPruning(JsonNode schema, Unknown unknown, boolean root) {
        JsonNode additional = schema.path("additionalProperties");
        open =
                unknown != Unknown.PRUNED
                        || additional.asBoolean(false)
                        || schema.path("x-kubernetes-preserve-unknown-fields").asBoolean(false);
        nullable = schema.isMissingNode() || schema.path("nullable").asBoolean(false);
        hasDefault = schema.has("default");
        Unknown below = unknown == Unknown.KEPT ? Unknown.PRUNED : unknown;
        boolean resource = root || schema.path("x-kubernetes-embedded-resource").asBoolean(false);
        Map<String, FieldPruning> named = new HashMap<>();
        if (resource) {
            ENVELOPE.forEach(name -> named.put(name, ANYTHING));
        }
        for (Map.Entry<String, JsonNode> each : schema.path("properties").properties()) {
            Unknown inner =
                    resource && ENVELOPE.contains(each.getKey())
                            ? Unknown.KEPT_AT_ANY_DEPTH
                            : below;
            named.put(each.getKey(), new FieldPruning(each.getValue(), inner, false));
        }
        properties = Map.copyOf(named);
        others = additional.isObject() ? new FieldPruning(additional, below, false) : null;
        Unknown inItems = open && below == Unknown.PRUNED ? Unknown.KEPT : below;
        items = schema.has("items") ? new FieldPruning(schema.get("items"), inItems, false) : null;
        defaultedProperties = properties.values().stream().filter(each -> each.hasDefault).count();
    }

    /// A definition from the time of v1beta1 may preserve all unknown fields, or have no schema.
    static FieldPruning of(CustomResourceDefinitionVersion version) {
        boolean preserves =
                version.spec().path("preserveUnknownFields").asBoolean(false)
                        || !version.openApi().isObject();
        return preserves ? ANYTHING : new FieldPruning(version.openApi(), Unknown.PRUNED, true);
    }

    /// @param schema of a part of an object
    static boolean hasUnknownFields(JsonNode value, JsonNode schema) {
        return new FieldPruning(schema, Unknown.PRUNED, false).prune(value.deepCopy(), false);
    }

    @Override
    public boolean complete(ObjectNode tree) {
        return prune(tree, true);
    }

    private boolean prune(JsonNode value, boolean nulls) {
        boolean changed = false;
        if (value.isArray() && items != null) {
            for (JsonNode each : value) {
                changed |= items.prune(each, nulls);
            }
        } else if (value.isObject() && !keepsAllFields()) {
            for (var fields = value.properties().iterator(); fields.hasNext(); ) {
                Map.Entry<String, JsonNode> each = fields.next();
                FieldPruning inner = field(each.getKey());
                if (inner == null
                        || (nulls
                                && each.getValue().isNull()
                                && !inner.nullable
                                && !inner.hasDefault)) {
                    fields.remove();
                    changed = true;
                } else {
                    changed |= inner.prune(each.getValue(), nulls);
                }
            }
        }
        return changed;
    }

    /// Whether a text has nothing to prune and lacks no default.
    @Override
    public boolean isComplete(byte[] json) {
        return fits(new JsonCursor(json, 0));
    }

    private boolean fits(JsonCursor cursor) {
        byte first = cursor.peek();
        if (first == '{' && !keepsAllFields()) {
            return fieldsFit(cursor);
        }
        if (first != '[' || items == null) {
            cursor.skip();
            return first != 'n' || nullable;
        }
        cursor.enter('[');
        while (cursor.nextElement()) {
            if (!items.fits(cursor)) {
                return false;
            }
        }
        return true;
    }

    private boolean fieldsFit(JsonCursor cursor) {
        long missing = defaultedProperties;
        cursor.enter('{');
        while (cursor.nextField()) {
            FieldPruning inner = field(cursor.string());
            if (inner == null || !inner.fits(cursor)) {
                return false;
            }
            missing -= inner.hasDefault && !inner.equals(others) ? 1 : 0;
        }
        return missing == 0;
    }

    private boolean keepsAllFields() {
        return open && properties.isEmpty() && others == null;
    }

    /// Null for a field that is pruned.
    private @Nullable FieldPruning field(String name) {
        FieldPruning known = properties.get(name);
        if (known != null) {
            return known;
        }
        return others == null && open ? ANYTHING : others;
    }
}
