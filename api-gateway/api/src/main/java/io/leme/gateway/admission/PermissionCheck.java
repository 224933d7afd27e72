package io.leme.gateway.admission;

import io.leme.machinery.meta.User;

/// Answers whether users may do something, for the expressions of policies.
public interface PermissionCheck {
    /// An answer and its reason, which may be empty.
    ///
    /// @param error why an authorizer could not decide; empty if all could
    record Answer(boolean allowed, String reason, String error) {
        public Answer(boolean allowed, String reason) {
            this(allowed, reason, "");
        }
    }

    /// An action on a resource.
    ///
    /// @param subresource empty for the main resource
    /// @param namespace empty for cluster-scoped resources and all namespaces
    /// @param name empty for all objects
    /// @param fieldSelector as in a query; empty for all objects
    /// @param labelSelector as in a query; empty for all objects
    record ResourceAccess(
            String verb,
            String group,
            String resource,
            String subresource,
            String namespace,
            String name,
            String fieldSelector,
            String labelSelector) {
        /// An action without selectors.
        public ResourceAccess(
                String verb,
                String group,
                String resource,
                String subresource,
                String namespace,
                String name) {
            this(verb, group, resource, subresource, namespace, name, "", "");
        }
    }

    Answer onResource(User user, ResourceAccess access);

    Answer onPath(User user, String verb, String path);

    /// The permissions of one user.
    record OfUser(PermissionCheck check, User user) {}
}
