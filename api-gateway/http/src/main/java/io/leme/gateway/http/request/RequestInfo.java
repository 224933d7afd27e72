package io.leme.gateway.http.request;

import java.util.List;

/// The path and method of a request, parsed as in kube-apiserver. Authorization and routing both
/// decide by this value, and neither reads the path again.
public sealed interface RequestInfo {
    /// The path as received, decoded, without the query.
    String path();

    /// The verb as authorization policies name it: for resources one of `get`, `list`, `watch`,
    /// `create`, `update`, `patch`, `delete`, `deletecollection`, `proxy`, or empty for another
    /// method; otherwise the HTTP method in lower case.
    String verb();

    /// Whether the response may last as long as the client stays connected.
    default boolean isLongRunning() {
        return verb().equals("watch") || isConnect() || payload() == Payload.WAITING_KEYS;
    }

    default Payload payload() {
        return this instanceof OfResource resource ? resource.shape().payload() : Payload.OBJECTS;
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
    /// @param namespace empty for cluster-scoped resources and for all namespaces; for a namespace
    ///   itself, its name
    /// @param resource plural name as in the path
    /// @param name of the object, empty for a collection; also set if a field selector selects it
    /// @param subresource empty for the object itself
    /// @param shape how the path is written
    record OfResource(
            String path,
            String verb,
            String group,
            String version,
            String namespace,
            String resource,
            String name,
            String subresource,
            Shape shape)
            implements RequestInfo {
        /// The number of path segments from the resource on.
        public int depth() {
            return shape.segments().size();
        }
    }

    /// The details of a resource's path that routing needs and policies do not see.
    ///
    /// @param verbInPath whether the verb precedes the rest, as in `/api/v1/watch/pods`
    /// @param belowNamespace whether `namespaces/NAMESPACE/` precedes the resource
    /// @param segments from the resource on; doubled slashes leave empty ones
    record Shape(
            boolean verbInPath, boolean belowNamespace, List<String> segments, Payload payload) {
        public Shape(boolean verbInPath, boolean belowNamespace, List<String> segments) {
            this(verbInPath, belowNamespace, segments, Payload.OBJECTS);
        }
    }

    /// What a request carries.
    enum Payload {
        OBJECTS,

        /// The keys of an application, whose values are never parsed.
        KEYS,

        /// Like [#KEYS], in a request that stays open, such as one that waits for a lock.
        WAITING_KEYS
    }

    /// A request for another path: discovery, health or version.
    record OfPath(String path, String verb) implements RequestInfo {}
}
