package io.leme.machinery.codec.fields;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Removes the fields that a manager applied before and that have no owner any more.
///
/// @param apiVersion of the objects that are passed in and returned
record ApplyPruning(TypedVersions versions, String apiVersion) {
    private static final String FAILED = "failed to prune fields: ";

    /// @param merged owned by this method from now on
    /// @param last the entry of the manager's last apply
    /// @param next its entry after this apply
    /// @param others the entries of the other managers
    ObjectNode prune(
            ObjectNode merged,
            ManagedFieldsEntry last,
            ManagedFieldsEntry next,
            List<ManagedFieldsEntry> others) {
        String version = last.apiVersion();
        FieldSet again = version.equals(apiVersion) ? next.fields() : FieldSet.EMPTY;
        if (version.equals(apiVersion) && again.isSameAs(last.fields())) {
            return merged;
        }
        Map<String, FieldSet> owned =
                new TreeMap<>(
                        Comparator.comparing((String each) -> !each.equals(version))
                                .thenComparing(Comparator.naturalOrder()));
        Stream.concat(others.stream(), Stream.of(next))
                .collect(Collectors.groupingBy(ManagedFieldsEntry::apiVersion))
                .forEach(
                        (each, entries) -> owned.put(each, ManagedFieldsEntries.fieldsOf(entries)));
        // The metadata also holds fields without an owner.
        FieldSet kept =
                TrackedFields.ONLY_METADATA.union(owned.getOrDefault(version, FieldSet.EMPTY));
        if (owned.keySet().equals(Set.of(version))
                && (!versions.vary() || last.fields().minus(again).isEmpty())) {
            remove(merged, last.fields(), kept, again, shape(version));
            return merged;
        }
        ObjectNode whole = versions.convert(merged, apiVersion, version, FAILED);
        // A built-in kind skips the conversions that can't change the result. Those of a custom
        // kind can fail, and a webhook can change anything.
        ObjectNode pruned =
                without(
                        whole,
                        last.fields(),
                        isCustom() ? TrackedFields.ONLY_METADATA : kept,
                        version);
        if (!isCustom() && pruned.equals(whole)) {
            return merged;
        }
        kept =
                TreeFields.all(withOwned(merged, whole, pruned, version, owned), shape(version))
                        .union(TrackedFields.ONLY_METADATA);
        pruned = without(whole, last.fields(), kept, version);
        return !isCustom() && pruned.equals(whole)
                ? merged
                : versions.convert(pruned, version, apiVersion, FAILED);
    }

    /// Puts back what is owned in any version. Sets of fields can't be converted, so the object is
    /// converted to each of these versions.
    ///
    /// @param version of `converted`, of `pruned` and of the result
    private ObjectNode withOwned(
            ObjectNode merged,
            ObjectNode converted,
            ObjectNode pruned,
            String version,
            Map<String, FieldSet> owned) {
        ObjectNode result = pruned;
        String from = version;
        for (Map.Entry<String, FieldSet> each : owned.entrySet()) {
            String to = each.getKey();
            ObjectNode whole =
                    to.equals(version)
                            ? converted
                            : versions.convert(merged, apiVersion, to, FAILED);
            FieldSet left = TreeFields.all(versions.convert(result, from, to, FAILED), shape(to));
            result =
                    without(
                            whole,
                            TreeFields.all(whole, shape(to)),
                            left.union(each.getValue()),
                            to);
            from = to;
        }
        return versions.convert(result, from, version, FAILED);
    }

    private ObjectNode without(ObjectNode object, FieldSet fields, FieldSet kept, String version) {
        ObjectNode copy = object.deepCopy();
        remove(copy, fields, kept, FieldSet.EMPTY, shape(version));
        return copy;
    }

    private TypeRef shape(String version) {
        return TypeRef.of(versions.schema(version));
    }

    /// A declared field stays while anything in it is kept. An element of a list or a map goes as a
    /// whole unless it is kept itself.
    ///
    /// @param again the fields that are applied now; nothing goes below a node that it shares with
    ///   `fields`
    private void remove(
            JsonNode tree, FieldSet fields, FieldSet kept, FieldSet again, TypeRef shape) {
        if (!shape.isGranular(tree) || (!again.isEmpty() && again.isSameAs(fields))) {
            return;
        }

        List<JsonNode> left = new ArrayList<>();
        for (Map.Entry<String, JsonNode> each : shape.entries(tree)) {
            String element = each.getKey();
            FieldSet was = fields.find(element);
            FieldSet still = kept.find(element);
            if (was.isEmpty() || (isCustom() && hasNoPaths(each.getValue(), element, shape))) {
                left.add(each.getValue());
            } else if (shape.declares(element)
                    ? !still.isEmpty()
                    : still.isMember() || !was.isMember()) {
                JsonNode value = each.getValue();
                TypeRef inner = shape.child(element);
                // Entries of earlier releases own a value without a schema as a whole. So do those
                // from a time when it was atomic, which leave its parts alone.
                boolean ownedWhole =
                        inner.isDeduced()
                                && !shape.isDeduced()
                                && !was.hasChildren()
                                && !was.isSameAs(again.find(element))
                                && !(versions.vary() && shape.declares(element));
                boolean hadParts = !value.isEmpty();
                remove(
                        value,
                        ownedWhole ? TreeFields.all(value, inner) : was,
                        still,
                        again.find(element),
                        inner);
                if (hadParts
                        && value.isEmpty()
                        && isCustom()
                        && tree instanceof ObjectNode object) {
                    // As in Kubernetes, although the schema may not allow it.
                    object.putNull(element.substring(2));
                }
                left.add(value);
            } else if (tree instanceof ObjectNode object) {
                object.remove(element.substring(2));
            }
        }
        if (tree instanceof ArrayNode list && left.size() < list.size()) {
            list.removeAll().addAll(left);
        }
    }

    private boolean isCustom() {
        return versions.schema(apiVersion).openApi().isPresent();
    }

    /// Whether a field has nothing but empty lists with keys, which no set of applied fields names.
    private static boolean hasNoPaths(JsonNode value, String element, TypeRef parent) {
        TypeRef shape = parent.child(element);
        if (!parent.declares(element) || !shape.isGranular(value)) {
            return false;
        }
        return value.isArray()
                ? value.isEmpty()
                : !value.isEmpty()
                        && shape.entries(value).stream()
                                .allMatch(
                                        each -> hasNoPaths(each.getValue(), each.getKey(), shape));
    }
}
