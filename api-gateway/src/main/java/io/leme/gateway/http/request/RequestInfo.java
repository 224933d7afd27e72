package io.leme.gateway.http.request;

/// The path and method of a request, parsed as in kube-apiserver.
public sealed interface RequestInfo {
    /// The path as received, without the query.
    String path();

    /// The verb as authorization policies name it: for resources one of `get`, `list`, `watch`,
    /// `create`, `update`, `patch`, `delete`, `deletecollection`; otherwise the HTTP method in
    /// lower case.
    String verb();

    /// Whether the response may last as long as the client stays connected.
    default boolean isLongRunning() {
        return verb().equals("watch") || isConnect();
    }

    /// Whether the subresource is one that a kubelet or a pod answers.
    default boolean isConnect() {
        return this instanceof OfResource resource
                && switch (resource.subresource()) {
                    case "attach", "exec", "log", "portforward", "proxy" -> true;
                    default -> false;
                };
    }

    /// Whether the request only reads.
    default boolean isReading() {
        return switch (verb()) {
            case "get", "list", "watch", "head", "options" -> true;
            default -> false;
        };
    }

    /// A request for a resource.
    ///
    /// @param group empty for the core group
    /// @param namespace empty for cluster-scoped resources and for all namespaces
    /// @param resource plural name as in the path
    /// @param name of the object, empty for a collection; also set if a field selector selects it
    /// @param subresource empty for the object itself
    /// @param depth number of path segments from the resource on; only proxies serve paths with
    ///   more than 3
    record OfResource(
            String path,
            String verb,
            String group,
            String version,
            String namespace,
            String resource,
            String name,
            String subresource,
            int depth)
            implements RequestInfo {}

    /// A request for another path: discovery, health or version.
    record OfPath(String path, String verb) implements RequestInfo {}
}
