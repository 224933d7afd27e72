package io.leme.gateway.authz;

/// The action that a request needs permission for.
public sealed interface Action {
    /// An action on a resource.
    ///
    /// @param verb `get`, `list`, `watch`, `create`, `update`, `patch`, `delete`,
    ///   `deletecollection`, or a verb that only policies use, such as `bind`
    /// @param group empty for the core group
    /// @param resource plural, lower case
    /// @param subresource empty for the main resource
    /// @param namespace empty for cluster-scoped resources and for all namespaces
    /// @param name empty if the request names no object
    /// @param version of the API; `*` if the action is about none in particular
    /// @param selectors limit an action on a collection
    record OnResource(
            String verb,
            String group,
            String resource,
            String subresource,
            String namespace,
            String name,
            String version,
            Selectors selectors)
            implements Action {
        /// An action in any version and without selectors.
        public OnResource(
                String verb,
                String group,
                String resource,
                String subresource,
                String namespace,
                String name) {
            this(verb, group, resource, subresource, namespace, name, Rule.ALL, Selectors.NONE);
        }

        /// Another verb on the same object.
        public OnResource as(String otherVerb) {
            return new OnResource(
                    otherVerb, group, resource, subresource, namespace, name, version, selectors);
        }
    }

    /// An action on a non-resource path: discovery, health, version.
    ///
    /// @param verb the HTTP method in lower case
    record OnPath(String verb, String path) implements Action {}
}
