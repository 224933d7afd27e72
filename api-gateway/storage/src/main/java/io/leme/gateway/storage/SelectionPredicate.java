package io.leme.gateway.storage;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.selector.FieldRequirement;
import io.leme.machinery.meta.selector.FieldSelector;
import io.leme.machinery.meta.selector.LabelSelector;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/// The criteria of a list or a watch, like kube-apiserver's `SelectionPredicate`.
///
/// @param namespace empty for all namespaces and for cluster-scoped types
/// @param name set if at most one object can match
/// @param labels label selector
/// @param fields field selector
/// @param onUnreadable treatment of values that can't be read
/// @param reading gives the form of a stored object whose fields are selected. It waits for nothing
///   but the text of the object.
/// @param reference that the objects must have
public record SelectionPredicate(
        String namespace,
        Optional<String> name,
        LabelSelector labels,
        FieldSelector fields,
        OnUnreadable onUnreadable,
        UnaryOperator<ApiObject> reading,
        Optional<ObjectReference> reference) {
    private static final UnaryOperator<ApiObject> AS_STORED = UnaryOperator.identity();

    public static final SelectionPredicate EVERYTHING = namespace("");

    /// No namespace has this name.
    public static final SelectionPredicate NOTHING = namespace("-");

    /// Selects for a client. An unreadable value fails its list, so that it misses no object.
    public SelectionPredicate(
            String namespace, Optional<String> name, LabelSelector labels, FieldSelector fields) {
        this(namespace, name, labels, fields, OnUnreadable.FAIL, AS_STORED, Optional.empty());
    }

    public SelectionPredicate with(OnUnreadable treatment) {
        return new SelectionPredicate(
                namespace, name, labels, fields, treatment, reading, reference);
    }

    public SelectionPredicate with(ObjectReference required) {
        return new SelectionPredicate(
                namespace, name, labels, fields, onUnreadable, reading, Optional.of(required));
    }

    /// Selects by the fields of another form of the objects, which has the same metadata.
    public SelectionPredicate withReading(UnaryOperator<ApiObject> other) {
        return fields.requirements().stream().allMatch(SelectionPredicate::isOfKey)
                ? this
                : new SelectionPredicate(
                        namespace, name, labels, fields, onUnreadable, other, reference);
    }

    public boolean hasReading() {
        return !reading.equals(AS_STORED);
    }

    /// The part of this selection that is about names and namespaces.
    public SelectionPredicate byKey() {
        var ofKey =
                new FieldSelector(
                        fields.requirements().stream()
                                .filter(SelectionPredicate::isOfKey)
                                .toList());
        return new SelectionPredicate(
                namespace,
                name,
                labels.isEverything() ? labels : LabelSelector.EVERYTHING,
                ofKey,
                onUnreadable,
                AS_STORED,
                reference);
    }

    private static boolean isOfKey(FieldRequirement requirement) {
        return requirement.field().equals("metadata.name")
                || requirement.field().equals("metadata.namespace");
    }

    /// The token with which a list of this selection goes on after an object.
    public String tokenAfter(NamespacedName last, long revision) {
        return ContinueToken.after(revision, namespace.isEmpty() ? last.path() : last.name())
                .encode();
    }

    /// Whether an object of which only the name is known may match.
    public boolean mayMatch(NamespacedName object) {
        return isInScope(object)
                && fields.requirements().stream().allMatch(each -> mayMeet(each, object));
    }

    private static boolean mayMeet(FieldRequirement requirement, NamespacedName object) {
        return switch (requirement.field()) {
            case "metadata.name" -> requirement.matches(object.name());
            case "metadata.namespace" -> requirement.matches(object.namespace());
            default -> true;
        };
    }

    private boolean isInScope(NamespacedName object) {
        return (namespace.isEmpty() || namespace.equals(object.namespace()))
                && (name.isEmpty() || name.get().equals(object.name()));
    }

    public static SelectionPredicate namespace(String namespace) {
        return new SelectionPredicate(
                namespace, Optional.empty(), LabelSelector.EVERYTHING, FieldSelector.EVERYTHING);
    }

    /// Whether the selection contains every object of its namespace (or of the type).
    public boolean isWholeScope() {
        return name.isEmpty()
                && labels.isEverything()
                && fields.isEverything()
                && reference.isEmpty();
    }

    /// @param fieldText field reader of the type
    public boolean matches(ApiObject object, BiFunction<ObjectNode, String, String> fieldText) {
        if (!isInScope(object.name())
                || (onUnreadable == OnUnreadable.SKIP && object.readError() != null)) {
            return false;
        }
        if (onUnreadable == OnUnreadable.REPORT && object.readError() != null) {
            return mayMatch(object.name());
        }
        return labels.matches(object::label)
                && fields.matches(field -> reading.apply(object).field(field, fieldText))
                && (reference.isEmpty() || ObjectReference.of(object).contains(reference.get()));
    }
}
