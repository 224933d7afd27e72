package io.leme.gateway.registry.generic;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.SubresourceView;
import io.leme.gateway.registry.generic.UpdateOperation.Mode;
import io.leme.gateway.registry.generic.UpdateOperation.UpdateRequest;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.ObjectMeta;
import java.util.List;
import java.util.Optional;

/// Translates an update of a view, such as `scale`, into one of the underlying object. The view is
/// changed as an object of its own kind; its fields and their managers are then copied into the
/// object.
///
/// @param resource of the objects
/// @param viewContext [ResourceContext#withKind] with the kind of the view
/// @param updates of the objects
record SubresourceViewUpdate(
        SubresourceView view,
        ResourceContext resource,
        ResourceContext viewContext,
        UpdateOperation updates) {
    /// @param request an update of the view
    /// @return the corresponding update of the object
    UpdateRequest of(UpdateRequest request) {
        return new UpdateRequest(
                request.context(),
                request.name(),
                request.subresource(),
                current ->
                        object(
                                request,
                                current.orElseThrow(() -> resource.notFound(request.name()))),
                Mode.SUBRESOURCE,
                request.options());
    }

    private ObjectNode object(UpdateRequest request, ApiObject present) {
        ObjectNode before = view.beforeWrite(present.tree());
        ObjectMeta.of(before).writable().set("managedFields", view.owners(present.tree()));
        ApiObject part = ApiObject.own(before, present.resourceVersion());
        ObjectNode desired = request.desired().from(Optional.of(part));
        updates.requireMatchingUrl(request.name(), ObjectMeta.of(desired));
        if (request.mode() != Mode.APPLY) {
            viewContext.track(part.tree(), desired, request.options(), request.subresource());
        }

        ObjectNode object = present.copy();
        for (String condition : List.of("uid", "resourceVersion")) {
            String text = desired.path("metadata").path(condition).asText("");
            if (!text.isEmpty()) {
                ObjectMeta.of(object).set(condition, text);
            }
        }
        view.write(desired, object);
        String apiVersion = resource.ownership().kind().apiVersion();
        view.writeOwners(desired.path("metadata").path("managedFields"), object, apiVersion);
        return object;
    }
}
