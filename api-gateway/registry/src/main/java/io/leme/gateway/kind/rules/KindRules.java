package io.leme.gateway.kind.rules;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.gateway.registry.ValueAllocator;
import java.util.List;

/// The behaviour of a kind that the tables can't describe. `defaults` and the `prepare` methods
/// change their object in place; all others only read it.
public interface KindRules {
    /// For kinds that the tables describe completely.
    KindRules NONE = new KindRules() {};

    /// Sets defaults; runs after those of the table.
    default void defaults(ObjectNode object) {}

    default void prepareForCreate(ObjectNode object) {}

    /// @param subresource empty for the main resource
    default void prepareForUpdate(ObjectNode object, ObjectNode current, String subresource) {}

    /// Changes an object that is deleted for the first time, or refuses that.
    default void prepareForDelete(ObjectNode object) {}

    /// See [io.leme.gateway.registry.ResourceStrategy#deletionWarning].
    default String deletionWarning() {
        return "";
    }

    /// See [io.leme.gateway.registry.ResourceStrategy#ownableFields].
    default List<List<String>> ownableFields(String subresource) {
        return List.of(List.of());
    }

    default void validate(ValidatedField object) {}

    /// Validates a new object; [#validate] runs as well.
    default void validateCreate(ValidatedField object) {}

    /// Validates the new state of an existing object.
    default void validateReplacement(ValidatedField object, ObjectNode current) {
        validate(object);
        validateUpdate(object, current);
    }

    default void validateUpdate(ValidatedField object, ObjectNode current) {}

    /// Validates a write that changes the status.
    default void validateStatus(ValidatedField object, ObjectNode current) {}

    default ValueAllocator allocator() {
        return ValueAllocator.NONE;
    }

    /// See [io.leme.gateway.registry.ResourceStrategy#unsupportedField].
    default String unsupportedField(String label) {
        return "field label not supported: " + label;
    }
}
