package io.leme.gateway.kind.validation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.GroupKind;
import io.leme.machinery.meta.JsonFields;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.FieldError;
import io.leme.machinery.meta.status.FieldErrors;
import java.util.List;
import java.util.function.Consumer;

/// Restricts a write through a subresource to the fields of that subresource.
public final class SubresourceWrites {
    private SubresourceWrites() {}

    /// Undoes changes of all metadata that clients can write.
    public static void restoreMetadata(ObjectNode object, ObjectNode current) {
        for (String field : List.of("labels", "annotations", "finalizers", "ownerReferences")) {
            restoreMetadata(object, current, field);
        }
    }

    public static void restoreMetadata(ObjectNode object, ObjectNode current, String field) {
        JsonFields.copy(current.path("metadata"), ObjectMeta.of(object).writable(), field);
    }

    /// Runs a check that holds for this subresource only.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException Invalid
    public static void require(GroupKind kind, ObjectNode object, Consumer<ValidatedField> check) {
        List<FieldError> errors =
                FieldErrors.collect(found -> check.accept(ValidatedField.root(object, found)));
        if (!errors.isEmpty()) {
            throw ApiErrors.invalid(kind, ObjectMeta.of(object).name(), errors);
        }
    }
}
