package io.leme.machinery.codec.fields;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.schema.FieldType;
import io.leme.machinery.codec.text.SettledParts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/// An immutable set of field paths. It is a view of its JSON form, `fieldsV1`: a tree in which each
/// node stands for a path. A node without children is a member, and a node with children is a
/// member if it has the child `.`.
///
/// An operation on two sets looks only along the paths that both have, and its result shares all
/// other nodes with them. So the large set of another manager is neither parsed nor written again
/// when a write changes a few fields. A result that equals this set is this set, and no copy.
@SuppressWarnings("ReferenceEquality") // Shared nodes are found by their identity.
final class FieldSet {
    private static final String SELF = ".";

    /// Most nodes are empty, so they share one that can't be changed.
    private static final JsonNode LEAF = new ObjectNode(JsonNodeFactory.instance, Map.of());

    static final FieldSet EMPTY = new FieldSet(null);

    /// The set of the path that leads to it.
    static final FieldSet MEMBER = new FieldSet(LEAF);

    /// Null for the empty set.
    private final @Nullable JsonNode json;

    private FieldSet(@Nullable JsonNode json) {
        this.json = json;
    }

    /// Collects the children of a node, and is used once.
    static final class Builder {
        private final Map<String, JsonNode> children = new TreeMap<>();

        /// Adds or replaces a child; an empty one is left out.
        Builder put(String element, FieldSet child) {
            if (child.json == null) {
                children.remove(element);
            } else {
                children.put(element, child.json);
            }
            return this;
        }

        FieldSet build(boolean member) {
            if (children.isEmpty()) {
                return member ? MEMBER : EMPTY;
            }
            if (member) {
                children.put(SELF, LEAF);
            }
            return new FieldSet(new ObjectNode(JsonNodeFactory.instance, children));
        }
    }

    /// @param json in the form that [#toJson] returns; not to be changed any more
    static FieldSet parse(JsonNode json) {
        return json.isObject() && !json.isEmpty() ? new FieldSet(json) : EMPTY;
    }

    /// The set of one path.
    ///
    /// @param names of fields, from the top
    static FieldSet of(List<String> names) {
        FieldSet set = MEMBER;
        for (String name : names.reversed()) {
            set = new Builder().put(PathElement.field(name), set).build(false);
        }
        return set;
    }

    /// Equals [#MEMBER], but [#isSameAs] no other set.
    static FieldSet distinctMember() {
        return new FieldSet(JsonNodeFactory.instance.objectNode());
    }

    /// The JSON form, with sorted elements; not to be changed.
    JsonNode toJson() {
        return json == null ? LEAF : json;
    }

    boolean isEmpty() {
        return json == null;
    }

    boolean isMember() {
        return json != null && (json.isEmpty() || json.has(SELF));
    }

    boolean hasChildren() {
        return json != null && json.size() > (json.has(SELF) ? 1 : 0);
    }

    /// Whether both are views of one node; false says nothing about their members.
    boolean isSameAs(FieldSet other) {
        return json == other.json;
    }

    /// The other set if it consists of the same child nodes as this one; else this set.
    FieldSet sharedWith(FieldSet other) {
        if (json == null || other.json == null || json.size() != other.json.size()) {
            return this;
        }
        for (Map.Entry<String, JsonNode> each : json.properties()) {
            JsonNode theirs = other.json.get(each.getKey());
            if (theirs != each.getValue() && (theirs == null || !each.getKey().equals(SELF))) {
                return this;
            }
        }
        return other;
    }

    /// The child node; empty if absent.
    FieldSet find(String element) {
        JsonNode child = json == null ? null : json.get(element);
        return child == null ? EMPTY : new FieldSet(child);
    }

    /// Whether a path is a member.
    ///
    /// @param names of fields, from the top
    boolean has(List<String> names) {
        FieldSet node = this;
        for (String name : names) {
            node = node.find(PathElement.field(name));
        }
        return node.isMember();
    }

    FieldSet union(FieldSet other) {
        if (isEmpty() || other.isEmpty() || isSameAs(other)) {
            return isEmpty() ? other : this;
        }
        return combined(other, other.elements(), FieldSet::union, isMember() || other.isMember());
    }

    /// Unites the sets in halves, because one after the other would copy the result for each.
    static FieldSet unionOf(List<FieldSet> sets) {
        if (sets.size() <= 1) {
            return sets.isEmpty() ? EMPTY : sets.getFirst();
        }
        int half = sets.size() / 2;
        return unionOf(sets.subList(0, half)).union(unionOf(sets.subList(half, sets.size())));
    }

    /// The members of this set that are not in the other one.
    FieldSet minus(FieldSet other) {
        if (isEmpty() || other.isEmpty()) {
            return this;
        }
        return combined(
                other, fewerElements(other), FieldSet::minus, isMember() && !other.isMember());
    }

    /// This set, with some of its children combined with those of the other one.
    private FieldSet combined(
            FieldSet other,
            List<String> elements,
            BinaryOperator<FieldSet> operation,
            boolean member) {
        Builder changed = member == isMember() ? null : toBuilder();
        for (String element : elements) {
            FieldSet own = find(element);
            FieldSet result = operation.apply(own, other.find(element));
            if (!result.isSameAs(own)) {
                changed = (changed == null ? toBuilder() : changed).put(element, result);
            }
        }
        return changed == null ? this : changed.build(member);
    }

    /// This set after a change of the schema: whoever owned a part of a value that has become
    /// atomic owns that value.
    FieldSet reconciled(TypeRef shape, SettledParts settled) {
        if (shape.type() instanceof FieldType.Anything
                || toJson().isEmpty()
                || settled.contains(toJson(), FieldSet.class, shape.type())) {
            return this;
        }
        Builder changed = null;
        for (String element : elements()) {
            FieldSet own = find(element);
            TypeRef inner = shape.child(element);
            FieldSet result =
                    inner.isAtomicContainer() && own.hasChildren()
                            ? MEMBER
                            : own.reconciled(inner, settled);
            if (!result.isSameAs(own)) {
                changed = (changed == null ? toBuilder() : changed).put(element, result);
            }
        }
        if (changed == null) {
            settled.add(toJson(), FieldSet.class, shape.type());
            return this;
        }
        return changed.build(isMember());
    }

    /// The members of both sets.
    FieldSet intersection(FieldSet other) {
        if (isEmpty() || other.isEmpty()) {
            return EMPTY;
        }
        var both = new Builder();
        for (String element : fewerElements(other)) {
            both.put(element, find(element).intersection(other.find(element)));
        }
        return both.build(isMember() && other.isMember());
    }

    /// The members that are at or below one of these paths.
    ///
    /// @param paths of path elements; `*` stands for any
    FieldSet within(List<List<String>> paths) {
        if (paths.contains(List.<String>of())) {
            return this;
        }
        var found = new Builder();
        for (String element : elements()) {
            List<List<String>> below = new ArrayList<>();
            for (List<String> path : paths) {
                if (path.getFirst().equals("*") || path.getFirst().equals(element)) {
                    below.add(path.subList(1, path.size()));
                }
            }
            if (!below.isEmpty()) {
                found.put(element, find(element).within(below));
            }
        }
        return found.build(false);
    }

    /// The number of members below this node.
    int size() {
        int size = 0;
        for (String element : elements()) {
            FieldSet child = find(element);
            size += child.size() + (child.isMember() ? 1 : 0);
        }
        return size;
    }

    /// The first members as people read them: `.spec.containers[name="x"].image`.
    List<String> paths(int most) {
        List<String> paths = new ArrayList<>();
        collect("", paths, most);
        return paths;
    }

    /// The members of a node come before those below it, as in Kubernetes.
    private void collect(String path, List<String> paths, int most) {
        List<String> elements = elements();
        for (String element : elements) {
            if (paths.size() < most && find(element).isMember()) {
                paths.add(PathElement.below(path, element));
            }
        }
        for (String element : elements) {
            if (paths.size() < most) {
                find(element).collect(PathElement.below(path, element), paths, most);
            }
        }
    }

    /// The path elements of the children.
    private List<String> elements() {
        if (json == null || json.isEmpty()) {
            return List.of();
        }
        List<String> elements = new ArrayList<>(json.size());
        json.fieldNames().forEachRemaining(elements::add);
        elements.remove(SELF);
        return elements;
    }

    private List<String> fewerElements(FieldSet other) {
        return (toJson().size() < other.toJson().size() ? this : other).elements();
    }

    private Builder toBuilder() {
        var copy = new Builder();
        toJson().forEachEntry(copy.children::put);
        copy.children.remove(SELF);
        return copy;
    }
}
