package io.leme.gateway.http;

import io.leme.gateway.http.request.RequestInfo;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.FieldError;
import io.leme.machinery.meta.status.RouteErrors;
import java.util.List;
import java.util.Optional;

/// The paths and methods that a resource has. They are those of kube-apiserver, which has a fixed
/// list of routes for a built-in resource and serves a custom one by the verb.
///
/// A request that passes reaches only what it was authorized for: a namespaced resource in the
/// namespace of the path, a cluster-scoped one without a namespace, or the namespace of the path
/// itself.
public final class ResourceRoutes {
    private static final List<String> METHODS =
            List.of("GET", "POST", "PUT", "PATCH", "DELETE", "HEAD", "OPTIONS");
    private static final int COLLECTION = 1;
    private static final int OBJECT = 2;
    private static final int SUBRESOURCE = 3;

    private ResourceRoutes() {}

    /// The resource that a request names.
    public static Optional<Resource> find(ResourceCatalog catalog, RequestInfo.OfResource info) {
        return catalog.find(
                new GroupVersionResource(info.group(), info.version(), info.resource()));
    }

    /// Checks the path and method of a built-in resource. Fails with NotFound if there is no such
    /// path, MethodNotAllowed if it has no such method, and BadRequest if it lacks a name or a
    /// namespace.
    public static void requireBuiltIn(
            String method, RequestInfo.OfResource info, ResourceDefinition definition) {
        if (!hasRoute(method, info, definition)) {
            throw METHODS.stream().anyMatch(other -> hasRoute(other, info, definition))
                    ? RouteErrors.methodNotAllowed()
                    : RouteErrors.notFound();
        }
        if (info.verb().equals("watch") && !definition.verbs().contains("watch")) {
            throw ApiErrors.methodNotSupported(definition.resource().groupResource(), "watch");
        }
        if (info.depth() > COLLECTION) {
            requireName(info.shape().segments().get(1), definition);
        }
        if (definition.namespaced() && info.namespace().isEmpty() && !readsCollection(info)) {
            throw info.verb().equals("create") && info.depth() == COLLECTION
                    ? ApiErrors.invalid(
                            definition.kind().groupKind(),
                            "",
                            List.of(FieldError.required("metadata.namespace", "")))
                    : ApiErrors.badRequest("Namespace parameter required.");
        }
        requireStorableNamespace(info, definition);
    }

    /// Whether a custom resource exists in the scope of the path.
    public static boolean isInScope(RequestInfo.OfResource info, ResourceDefinition definition) {
        return info.namespace().isEmpty()
                ? !definition.namespaced() || readsCollection(info)
                : definition.namespaced();
    }

    /// Checks the path and verb of a custom resource that [is in scope][#isInScope], with the same
    /// errors.
    public static void requireCustom(RequestInfo.OfResource info, ResourceDefinition definition) {
        var resource = definition.resource().groupResource();
        if (!info.subresource().isEmpty() && definition.subresource(info.subresource()).isEmpty()) {
            throw ApiErrors.notFound(resource, info.name());
        }
        boolean creates = info.verb().equals("create");
        if (!verbs(info, definition).contains(info.verb())) {
            throw ApiErrors.methodNotSupported(resource, info.verb());
        }
        if (!creates && !readsCollection(info) && !info.verb().equals("deletecollection")) {
            requireName(info.name(), definition);
        }
        requireStorableNamespace(info, definition);
    }

    private static boolean readsCollection(RequestInfo.OfResource info) {
        return info.verb().equals("list") || info.verb().equals("watch");
    }

    private static boolean hasRoute(
            String method, RequestInfo.OfResource info, ResourceDefinition definition) {
        boolean below = info.shape().belowNamespace();
        if (below != definition.namespaced()
                && (below || info.depth() > COLLECTION || !method.equals("GET"))) {
            return false;
        }
        if (info.shape().verbInPath()) {
            return method.equals("GET")
                    && info.verb().equals("watch")
                    && info.depth() <= OBJECT
                    && definition.verbs().contains("watch");
        }
        if (info.depth() >= SUBRESOURCE && info.subresource().equals("proxy")) {
            return METHODS.contains(method) && definition.subresource("proxy").isPresent();
        }
        boolean endsWithSubresource = info.depth() == SUBRESOURCE && !info.subresource().isEmpty();
        return (info.depth() <= OBJECT || endsWithSubresource)
                && verbs(info, definition).contains(verbOfRoute(method, info.depth()));
    }

    /// The verb that a resource or subresource must have for a route to exist; empty for none.
    private static String verbOfRoute(String method, int depth) {
        return switch (method) {
            case "GET" -> depth == COLLECTION ? "list" : "get";
            case "POST" -> depth == OBJECT ? "" : "create";
            case "PUT" -> depth == COLLECTION ? "" : "update";
            case "PATCH" -> depth == COLLECTION ? "" : "patch";
            case "DELETE" -> depth == COLLECTION ? "deletecollection" : "delete";
            default -> "";
        };
    }

    private static List<String> verbs(RequestInfo.OfResource info, ResourceDefinition definition) {
        return info.subresource().isEmpty()
                ? definition.verbs()
                : definition
                        .subresource(info.subresource())
                        .map(ResourceDefinition.Subresource::verbs)
                        .orElse(List.of());
    }

    /// The storage of kube-apiserver refuses a key with a `.` segment. A creation is refused before
    /// that, because there is no such namespace.
    private static void requireStorableNamespace(
            RequestInfo.OfResource info, ResourceDefinition definition) {
        if (definition.namespaced()
                && info.namespace().equals(".")
                && !info.verb().equals("create")) {
            throw ApiErrors.unknown("invalid key: the namespace may not be '.'");
        }
    }

    /// Only a stored resource, which is one that can be created, needs a name that fits a key.
    private static void requireName(String name, ResourceDefinition definition) {
        if (name.isEmpty()) {
            throw ApiErrors.badRequest("name must be provided");
        }
        List<String> problems = NameRules.pathSegment(name);
        if (!problems.isEmpty() && definition.verbs().contains("create")) {
            throw ApiErrors.invalidName(name, problems);
        }
    }
}
