package io.leme.gateway.history.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.leme.machinery.codec.schema.FieldSchema;
import io.leme.machinery.codec.schema.FieldType;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.codec.schema.OwnershipGranularity;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A field of an object with its schema. Splits its values in different versions into corresponding
/// parts.
record ObjectField(String path, FieldType type, OwnershipGranularity granularity) {
    static final JsonNode ABSENT = MissingNode.getInstance();

    private static final FieldType UNKNOWN = new FieldType.Anything();
    private static final OwnershipGranularity WHOLE = new OwnershipGranularity.Whole();

    /// The keys of lists for which the schema names none.
    private static final List<List<String>> USUAL_KEYS = List.of(List.of("name"), List.of("type"));

    static ObjectField root(Optional<ObjectSchema> schema) {
        return new ObjectField(
                "", schema.<FieldType>map(FieldType.Structure::new).orElse(UNKNOWN), WHOLE);
    }

    /// The parts of one value by their names or keys, in their order.
    record Parts(Map<String, JsonNode> byKey) {
        JsonNode get(String key) {
            return byKey.getOrDefault(key, ABSENT);
        }

        /// The keys that the other has too, in the order of this one.
        List<String> keysSharedWith(Parts other) {
            return byKey.keySet().stream().filter(other.byKey::containsKey).toList();
        }

        static Set<String> allKeys(List<Parts> versions) {
            Set<String> keys = new LinkedHashSet<>();
            versions.forEach(each -> keys.addAll(each.byKey.keySet()));
            return keys;
        }
    }

    ObjectField member(String name) {
        String child = FieldPaths.field(path, name);
        if (type instanceof FieldType.MapOf(FieldType value)) {
            return new ObjectField(child, value, WHOLE);
        }
        FieldSchema known =
                type instanceof FieldType.Structure(ObjectSchema schema)
                        ? schema.field(name)
                        : null;
        return known == null
                ? new ObjectField(child, UNKNOWN, WHOLE)
                : new ObjectField(child, known.type(), known.ownership());
    }

    ObjectField element(String key) {
        return new ObjectField(
                FieldPaths.element(path, key),
                type instanceof FieldType.ListOf(FieldType element) ? element : UNKNOWN,
                WHOLE);
    }

    /// The members of each value, or nothing unless all are objects. An absent map counts as empty.
    /// An absent structure does not, because a part of one may make no sense. A null is a value: in
    /// a Helm chart's values, for one, it removes a default.
    Optional<List<Parts>> members(JsonNode... values) {
        boolean isMap =
                type instanceof FieldType.MapOf
                        || (type instanceof FieldType.Anything && !path.endsWith("]"));
        List<Parts> all = new ArrayList<>();
        for (JsonNode value : values) {
            if (!value.isObject() && !(isMap && value.isMissingNode())) {
                return Optional.empty();
            }
            Map<String, JsonNode> members = new LinkedHashMap<>();
            value.forEachEntry(members::put);
            all.add(new Parts(members));
        }
        return Optional.of(all);
    }

    /// The elements of each value, or nothing unless all are lists whose elements have unique keys.
    /// An absent list counts as empty.
    Optional<List<Parts>> elements(JsonNode... values) {
        if (!Stream.of(values).allMatch(each -> each.isArray() || each.isMissingNode())) {
            return Optional.empty();
        }
        if (granularity instanceof OwnershipGranularity.ByValue
                || path.equals(FieldPaths.FINALIZERS)) {
            return byKey(values, each -> each.isContainerNode() ? "" : each.asText());
        }
        List<List<String>> candidates =
                granularity instanceof OwnershipGranularity.ByKey(List<String> keys)
                        ? List.of(keys)
                        : USUAL_KEYS;
        return candidates.stream()
                .flatMap(names -> byKey(values, each -> key(each, names)).stream())
                .findFirst();
    }

    /// Such as `web` or `80/TCP`; empty if the element has none.
    private static String key(JsonNode element, List<String> names) {
        return names.stream()
                .map(name -> element.path(name).asText(""))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("/"));
    }

    private static Optional<List<Parts>> byKey(JsonNode[] lists, Function<JsonNode, String> keys) {
        List<Parts> all = new ArrayList<>();
        for (JsonNode list : lists) {
            Map<String, JsonNode> elements = new LinkedHashMap<>();
            for (JsonNode element : list) {
                String key = keys.apply(element);
                if (key.isEmpty() || elements.put(key, element) != null) {
                    return Optional.empty();
                }
            }
            all.add(new Parts(elements));
        }
        return Optional.of(all);
    }
}
