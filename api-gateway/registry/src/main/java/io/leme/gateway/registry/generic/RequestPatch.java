package io.leme.gateway.registry.generic;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.RequestContext;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.DecodedObject;
import io.leme.machinery.codec.ObjectDecoder;
import io.leme.machinery.codec.ObjectMismatchException;
import io.leme.machinery.codec.patch.ObjectPatch;
import io.leme.machinery.codec.patch.PatchConflictException;
import io.leme.machinery.codec.schema.FieldSchema;
import io.leme.machinery.codec.schema.FieldType;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiErrors;
import java.util.List;
import java.util.Optional;

/// The patch of a request.
///
/// @param kind of the object that is patched, which a subresource may show as another one
record RequestPatch(
        ResourceContext resource,
        ObjectDecoder decoder,
        ObjectPatch patch,
        GroupVersionKind kind,
        WriteOptions options) {
    /// The patched tree, validated like a request body.
    ObjectNode applyTo(ApiObject current, RequestContext context) {
        ObjectNode patched = applied(current);
        try {
            DecodedObject checked =
                    decoder.checkChanged(patched, current.tree(), kind, options.fieldValidation());
            checked.warnings().forEach(context.warnings());
            return checked.object();
        } catch (ObjectMismatchException mismatch) {
            // The decoder has changed the object that the error shows.
            throw ApiErrors.invalidPatch(patch.shown(applied(current)), mismatch.reason());
        }
    }

    private ObjectNode applied(ApiObject current) {
        try {
            return appliedAsWritten(current.tree());
        } catch (PatchConflictException unfit) {
            throw ApiErrors.notApplicable();
        }
    }

    /// kube-apiserver writes an empty `spec` and `status` where objects of built-in kinds have
    /// none. Clients patch below them, for example to cordon a node.
    private ObjectNode appliedAsWritten(ObjectNode tree) {
        try {
            return patch.apply(tree);
        } catch (PatchConflictException unfit) {
            Optional<ObjectSchema> schema = resource.dependencies().schemas().find(kind);
            ObjectNode written = schema.map(each -> written(tree, each)).orElse(tree);
            if (written.size() == tree.size()) {
                throw unfit;
            }
            return patch.apply(written);
        }
    }

    private static ObjectNode written(ObjectNode tree, ObjectSchema schema) {
        ObjectNode written = tree.deepCopy();
        for (String name : List.of("spec", "status")) {
            FieldSchema field = schema.field(name);
            if (field != null
                    && field.type() instanceof FieldType.Structure
                    && schema.openApi().isEmpty()
                    && !tree.has(name)) {
                written.putObject(name);
            }
        }
        return written;
    }
}
