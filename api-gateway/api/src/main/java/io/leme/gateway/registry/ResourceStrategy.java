package io.leme.gateway.registry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.meta.status.FieldError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The behaviour that is specific to a kind; everything else is the same for all kinds. This is
/// what `rest.RESTCreateStrategy` and its siblings are in kube-apiserver.
///
/// `defaults` and the `prepare` methods change their object in place. All other methods only read
/// their arguments. Any method may run more than once for one request.
public interface ResourceStrategy {
    ResourceDefinition definition();

    /// The key prefix of the objects: `/registry/<resource>/` in the core group,
    /// `/registry/<group>/<resource>/` elsewhere.
    default String keyPrefix() {
        String group = definition().resource().group();
        String resource = definition().resource().resource();
        return group.isEmpty()
                ? "/registry/" + resource + "/"
                : "/registry/" + group + "/" + resource + "/";
    }

    /// Sets defaults; runs before admission.
    default void defaults(ObjectNode object) {}

    default void prepareForCreate(ObjectNode object) {}

    /// @param current present state, read only
    /// @param subresource empty for the main resource
    default void prepareForUpdate(ObjectNode object, ObjectNode current, String subresource) {}

    /// Changes an object that is deleted for the first time. With a finalizer it becomes
    /// terminating, otherwise it is deleted at once.
    default void prepareForDelete(ObjectNode object) {}

    default List<FieldError> validate(ObjectNode object) {
        return List.of();
    }

    /// Validates the new state of an existing object: the state itself, and the change.
    default List<FieldError> validateReplacement(ObjectNode object, ObjectNode current) {
        List<FieldError> errors = new ArrayList<>(validate(object));
        errors.addAll(validateUpdate(object, current));
        return errors;
    }

    /// Validates the change only; [#validate] runs as well.
    default List<FieldError> validateUpdate(ObjectNode object, ObjectNode current) {
        return List.of();
    }

    default ValueAllocator allocator() {
        return ValueAllocator.NONE;
    }

    /// The problems of a name; empty when it is valid.
    default List<String> nameProblems(String name) {
        return NameRules.dnsSubdomain(name);
    }

    /// Whether a deleted object still has finalizers.
    default boolean waitsForFinalizers(ObjectNode object) {
        return !ObjectMeta.of(object).finalizers().isEmpty();
    }

    /// Whether objects hold others, as namespaces do. A delete sets their `deletionTimestamp`
    /// alone.
    default boolean holdsObjects() {
        return false;
    }

    /// Whether each deletion has a grace period, even if it is 0.
    default boolean deletesGracefully() {
        return false;
    }

    /// The grace period of a deletion in seconds; 0 to delete at once.
    ///
    /// @param asked the value in the request
    default long gracePeriodSeconds(ObjectNode object, Optional<Long> asked) {
        return 0;
    }

    /// Whether a delete that names no propagation policy orphans the dependents.
    default boolean orphansByDefault() {
        return false;
    }

    /// Told to a client that deletes an object and names no propagation policy; empty for nothing.
    default String deletionWarning() {
        return "";
    }

    /// Whether a kind with selectable fields of its own has `metadata.namespace` among them.
    default boolean selectsByNamespace() {
        return definition().namespaced();
    }

    /// The error for a field selector with another field than the selectable ones.
    default String unsupportedField(String label) {
        return "field label not supported: " + label;
    }

    /// The view of a subresource that is an object of another kind.
    default Optional<SubresourceView> view(String subresource) {
        return Optional.empty();
    }

    /// The fields that a write through a subresource can own, as paths of `managedFields` elements:
    /// `f:NAME` is a field, `*` any element. Other fields get no owner from such a write.
    default List<List<String>> ownableFields(String subresource) {
        return List.of(List.of());
    }

    /// Whether `generation` counts changes of the object.
    default boolean countsGenerations() {
        return false;
    }

    /// The top-level fields whose changes `generation` does not count.
    default List<String> fieldsOutsideGeneration() {
        return List.of("metadata", "status");
    }

    /// Whether the store gives objects their defaults, so that an update is compared with the
    /// object just as it was read.
    default boolean isDefaultedOnRead() {
        return false;
    }

    /// Whether a PUT of an object that does not exist creates it.
    default boolean allowsCreateOnUpdate() {
        return false;
    }

    /// Whether a PUT without resourceVersion replaces the object unconditionally.
    default boolean allowsUnconditionalUpdate() {
        return true;
    }

    /// Whether the response to a delete is the last state instead of a Status.
    default boolean returnsDeletedObject() {
        return false;
    }
}
