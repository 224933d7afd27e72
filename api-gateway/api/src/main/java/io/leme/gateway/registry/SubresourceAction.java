package io.leme.gateway.registry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.WriteOptions;

/// The action of a POST to a subresource, such as `pods/eviction`.
@FunctionalInterface
public interface SubresourceAction {
    /// @param name of the object
    /// @param body decoded, of the subresource's kind
    /// @return the response body
    /// @throws io.leme.machinery.meta.status.ApiException when the action fails
    ObjectNode perform(
            RequestContext context, NamespacedName name, ObjectNode body, WriteOptions options);
}
