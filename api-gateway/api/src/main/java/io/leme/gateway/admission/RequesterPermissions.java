package io.leme.gateway.admission;

import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;

/// Lets plugins check other permissions of the requesting user.
@FunctionalInterface
public interface RequesterPermissions {
    /// @param verb such as `delete`, or one that only policies use, such as `approve`
    /// @param subresource empty for the object itself
    boolean allow(
            User requester,
            String verb,
            GroupResource resource,
            String subresource,
            NamespacedName name);
}
