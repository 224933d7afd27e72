package io.leme.gateway.registry.generic;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.RequestContext;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.DecodedObject;
import io.leme.machinery.codec.ObjectDecoder;
import io.leme.machinery.codec.ObjectMismatchException;
import io.leme.machinery.codec.patch.ObjectPatch;
import io.leme.machinery.codec.patch.PatchConflictException;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiErrors;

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
            return PatchBase.apply(
                    patch, current.tree(), resource.dependencies().schemas().find(kind));
        } catch (PatchConflictException unfit) {
            throw ApiErrors.notApplicable();
        }
    }
}
