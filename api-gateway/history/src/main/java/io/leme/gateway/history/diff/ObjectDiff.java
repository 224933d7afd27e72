package io.leme.gateway.history.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.history.diff.ObjectField.Parts;
import io.leme.machinery.codec.JsonEquality;
import io.leme.machinery.codec.schema.SchemaCatalog;
import io.leme.machinery.meta.GroupVersionKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Finds the fields in which two versions of an object differ.
///
/// Threads: any.
public final class ObjectDiff {
    /// These change along with other fields, and say nothing of their own.
    private static final Set<String> IGNORED =
            Set.of(
                    "apiVersion",
                    "kind",
                    "metadata.resourceVersion",
                    "metadata.managedFields",
                    "metadata.generation");

    private final SchemaCatalog schemas;

    /// @param schemas name the keys of lists; those of other kinds are matched by `name` or `type`
    public ObjectDiff(SchemaCatalog schemas) {
        this.schemas = schemas;
    }

    /// The differences, with those of the status last. kubectl's last-applied annotation repeats
    /// the others, so it is listed only if it is alone.
    ///
    /// @param before null for a creation, which has no differences
    /// @param after null for a deletion, which has none either
    public Differences between(
            GroupVersionKind kind,
            @Nullable ObjectNode before,
            @Nullable ObjectNode after,
            DiffLimits limits) {
        if (before == null || after == null) {
            return Differences.NONE;
        }
        List<DifferingField> all = all(ObjectField.root(schemas.find(kind)), before, after);
        if (all.size() > 1) {
            all.removeIf(each -> each.path().equals(FieldPaths.LAST_APPLIED));
        }
        all.sort(Comparator.comparing(each -> FieldPaths.isWithin(each.path(), "status")));
        return limits.apply(kind, all);
    }

    /// Neither bounded nor masked.
    static List<DifferingField> all(ObjectField root, ObjectNode before, ObjectNode after) {
        List<DifferingField> found = new ArrayList<>();
        compare(root, before, after, found);
        return found;
    }

    private static void compare(
            ObjectField field, JsonNode before, JsonNode after, List<DifferingField> found) {
        if (IGNORED.contains(field.path()) || JsonEquality.same(before, after)) {
            return;
        }
        Optional<List<Parts>> members = field.members(before, after);
        // An object that comes or goes while it is empty, such as `emptyDir: {}`, has a meaning.
        if (members.isPresent() && !(before.isEmpty() && after.isEmpty())) {
            compareParts(members.get(), field::member, found);
            return;
        }
        Optional<List<Parts>> elements = field.elements(before, after);
        if (elements.isPresent()) {
            compareParts(elements.get(), field::element, found);
            order(field, elements.get().getFirst(), elements.get().getLast()).ifPresent(found::add);
        } else if (areParallel(before, after)) {
            for (int i = 0; i < before.size(); i++) {
                compare(field.element(Integer.toString(i)), before.get(i), after.get(i), found);
            }
        } else {
            found.add(new DifferingField(field.path(), before, after));
        }
    }

    private static void compareParts(
            List<Parts> versions,
            Function<String, ObjectField> fields,
            List<DifferingField> found) {
        for (String key : Parts.allKeys(versions)) {
            compare(
                    fields.apply(key),
                    versions.getFirst().get(key),
                    versions.getLast().get(key),
                    found);
        }
    }

    /// Whether two lists of objects without keys are best compared position by position.
    private static boolean areParallel(JsonNode before, JsonNode after) {
        return before.isArray()
                && after.isArray()
                && before.size() == after.size()
                && before.path(0).isObject();
    }

    /// A change of the order of elements, shown by their keys. Init containers run in that order.
    static Optional<DifferingField> order(ObjectField list, Parts before, Parts after) {
        List<String> earlier = before.keysSharedWith(after);
        List<String> later = after.keysSharedWith(before);
        return earlier.equals(later)
                ? Optional.empty()
                : Optional.of(new DifferingField(list.path(), array(earlier), array(later)));
    }

    private static ArrayNode array(List<String> keys) {
        ArrayNode array = JsonNodeFactory.instance.arrayNode();
        keys.forEach(array::add);
        return array;
    }
}
