package io.leme.gateway.http.request;

import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// Parses request paths exactly as kube-apiserver does, quirks included, so that authorization
/// policies mean the same in both.
///
/// `/api/VERSION/...` is the core group, `/apis/GROUP/VERSION/...` any other; then follows
/// `[VERB/][namespaces/NAMESPACE/]RESOURCE[/NAME[/SUBRESOURCE]]`. The `status` and `finalize` of a
/// namespace are subresources of the namespace, not resources in it. Slashes at both ends are
/// ignored, and a doubled slash between them encloses an empty segment.
public final class RequestInfoParser {
    private static final Set<String> NAMESPACE_SUBRESOURCES = Set.of("status", "finalize");
    private static final Set<String> VERBS_IN_PATHS = Set.of("watch", "proxy");

    private RequestInfoParser() {}

    /// Parses the path and method of a request.
    ///
    /// @param method in upper case
    /// @param path decoded, without the query
    public static RequestInfo parse(String method, String path, Query query) {
        RequestPath.requireNoParentSegment(path);
        List<String> parts = segments(path);
        if (parts.size() >= 3 && parts.getFirst().equals("api")) {
            return ofResource(method, path, "", from(1, parts), query);
        }
        if (parts.size() >= 4 && parts.getFirst().equals("apis")) {
            return ofResource(method, path, parts.get(1), from(2, parts), query);
        }
        return new RequestInfo.OfPath(path, method.toLowerCase(Locale.ROOT));
    }

    private static List<String> segments(String path) {
        int start = 0;
        while (start < path.length() && path.charAt(start) == '/') {
            start++;
        }
        // A limit of 0 drops the empty segments at the end.
        return List.of(path.substring(start).split("/", 0));
    }

    private static List<String> from(int index, List<String> parts) {
        return parts.subList(index, parts.size());
    }

    /// @param parts path segments from the version on; at least two
    private static RequestInfo ofResource(
            String method, String path, String group, List<String> parts, Query query) {
        boolean verbInPath = VERBS_IN_PATHS.contains(parts.get(1));
        List<String> rest = from(verbInPath ? 2 : 1, parts);
        if (rest.isEmpty()) {
            throw ApiErrors.internal("unable to determine kind and namespace from url, " + path);
        }

        boolean hasNamespace = rest.getFirst().equals("namespaces") && rest.size() > 1;
        String namespace = hasNamespace ? rest.get(1) : "";
        boolean below =
                hasNamespace && rest.size() > 2 && !NAMESPACE_SUBRESOURCES.contains(rest.get(2));
        List<String> segments = below ? from(2, rest) : rest;

        String name = segments.size() > 1 ? segments.get(1) : "";
        String verb = verbInPath ? parts.get(1) : verb(method, name, query);
        boolean selects = !verbInPath && (verb.equals("list") || verb.equals("watch"));
        return new RequestInfo.OfResource(
                path,
                verb,
                group,
                parts.getFirst(),
                namespace,
                segments.getFirst(),
                selects ? nameSelected(query) : name,
                segments.size() > 2 && !verb.equals("proxy") ? segments.get(2) : "",
                new RequestInfo.Shape(verbInPath, below, segments));
    }

    private static String verb(String method, String name, Query query) {
        return switch (method) {
            case "GET", "HEAD" -> {
                if (!name.isEmpty()) {
                    yield "get";
                }
                yield query.flag("watch").orElse(false) ? "watch" : "list";
            }
            case "POST" -> "create";
            case "PUT" -> "update";
            case "PATCH" -> "patch";
            case "DELETE" -> name.isEmpty() ? "deletecollection" : "delete";
            default -> "";
        };
    }

    /// The name of the object that a field selector selects, so that policies for that object
    /// apply. The options are decoded as for the list itself, and name no object if that fails.
    private static String nameSelected(Query query) {
        if (query.text("fieldSelector").isEmpty()) {
            return "";
        }
        try {
            return ListOptions.decode(query)
                    .fieldSelector()
                    .requiredValue("metadata.name")
                    .filter(name -> NameRules.pathSegment(name).isEmpty())
                    .orElse("");
        } catch (ApiException unreadable) {
            return "";
        }
    }
}
