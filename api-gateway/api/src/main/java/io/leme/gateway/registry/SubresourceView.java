package io.leme.gateway.registry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/// A subresource that is read and written as an object of another kind, such as `scale`.
public interface SubresourceView {
    /// @param object not to be changed
    /// @return a new tree
    ObjectNode show(ObjectNode object);

    /// The view that a client reads.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException if the object has none
    default ObjectNode read(ObjectNode object) {
        return show(object);
    }

    /// The view that a patch changes.
    default ObjectNode beforeWrite(ObjectNode object) {
        return show(object);
    }

    /// Copies the fields of a view into the underlying object.
    ///
    /// @param view the desired state of the view
    /// @param object changed in place
    /// @throws io.leme.machinery.meta.status.ApiException Invalid when the view is invalid
    void write(ObjectNode view, ObjectNode object);

    /// The `managedFields` of the view.
    ///
    /// @param object not to be changed
    ArrayNode owners(ObjectNode object);

    /// Updates the `managedFields` of the underlying object after a write of the view.
    ///
    /// @param owners the `managedFields` of the view after the write
    /// @param object changed in place
    /// @param apiVersion version that names the fields of the object
    void writeOwners(JsonNode owners, ObjectNode object, String apiVersion);
}
