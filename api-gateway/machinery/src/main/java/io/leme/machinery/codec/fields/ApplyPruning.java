package io.leme.machinery.codec.fields;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Removes the fields that a manager applied before and that have no owner any more.
///
/// @param apiVersion of the objects that are passed in and returned
record ApplyPruning(KindVersions versions, String apiVersion) {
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
        Map<String, FieldSet> owned = new TreeMap<>();
        Stream.concat(others.stream(), Stream.of(next))
                .collect(Collectors.groupingBy(ManagedFieldsEntry::apiVersion))
                .forEach(
                        (each, entries) -> owned.put(each, ManagedFieldsEntries.fieldsOf(entries)));
        // The metadata also holds fields without an owner.
        FieldSet kept =
                TrackedFields.ONLY_METADATA.union(owned.getOrDefault(version, FieldSet.EMPTY));
        owned.remove(version);
        if (owned.isEmpty()) {
            remove(merged, last.fields(), kept, again, shape(version));
            return merged;
        }
        ObjectNode whole = versions.convert(merged, apiVersion, version);
        ObjectNode pruned = without(whole, last.fields(), kept, version);
        if (pruned.equals(whole)) {
            return merged;
        }
        kept = TreeFields.all(withOwned(merged, pruned, version, owned), shape(version));
        pruned = without(whole, last.fields(), kept, version);
        return pruned.equals(whole) ? merged : versions.convert(pruned, version, apiVersion);
    }

    /// Puts back what is owned in other versions. Sets of fields can't be converted, so the object
    /// is converted to each of these versions.
    ///
    /// @param version of `pruned` and of the result
    private ObjectNode withOwned(
            ObjectNode merged, ObjectNode pruned, String version, Map<String, FieldSet> owned) {
        ObjectNode result = pruned;
        String from = version;
        for (Map.Entry<String, FieldSet> each : owned.entrySet()) {
            String to = each.getKey();
            ObjectNode whole = versions.convert(merged, apiVersion, to);
            FieldSet left = TreeFields.all(versions.convert(result, from, to), shape(to));
            result =
                    without(
                            whole,
                            TreeFields.all(whole, shape(to)),
                            left.union(each.getValue()),
                            to);
            from = to;
        }
        return versions.convert(result, from, version);
    }

    private ObjectNode without(ObjectNode object, FieldSet fields, FieldSet kept, String version) {
        ObjectNode copy = object.deepCopy();
        remove(copy, fields, kept, FieldSet.EMPTY, shape(version));
        return copy;
    }

    private TypeRef shape(String version) {
        return TypeRef.of(versions.schema(version).orElseThrow());
    }

    /// A declared field stays while anything in it is kept. An element of a list or a map goes as a
    /// whole unless it is kept itself.
    ///
    /// @param again the fields that are applied now; nothing goes below a node that it shares with
    ///   `fields`
    private static void remove(
            JsonNode tree, FieldSet fields, FieldSet kept, FieldSet again, TypeRef shape) {
        if (!shape.isGranular(tree) || (!again.isEmpty() && again.isSameAs(fields))) {
            return;
        }
        // Stored entries may own a value without a schema as a whole.
        FieldSet candidates =
                shape.isDeduced() && !fields.hasChildren() ? TreeFields.all(tree, shape) : fields;
        List<JsonNode> left = new ArrayList<>();
        for (Map.Entry<String, JsonNode> each : shape.entries(tree)) {
            String element = each.getKey();
            FieldSet was = candidates.find(element);
            FieldSet still = kept.find(element);
            if (was.isEmpty()) {
                left.add(each.getValue());
            } else if (shape.declares(element)
                    ? !still.isEmpty()
                    : still.isMember() || !was.isMember()) {
                remove(each.getValue(), was, still, again.find(element), shape.child(element));
                left.add(each.getValue());
            } else if (tree instanceof ObjectNode object) {
                object.remove(element.substring(2));
            }
        }
        if (tree instanceof ArrayNode list && left.size() < list.size()) {
            list.removeAll().addAll(left);
        }
    }
}
