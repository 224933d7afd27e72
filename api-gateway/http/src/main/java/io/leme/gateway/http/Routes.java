package io.leme.gateway.http;

import io.leme.gateway.http.request.RequestInfo;
import io.leme.machinery.meta.status.RouteErrors;
import java.util.Map;

/// The end of the handler chain: selects the handler for a path.
///
/// Resource paths go to the resource handler, other paths to the handler with the longest matching
/// root. The rest is answered with [NotFoundPage].
public final class Routes implements Handler {
    private static final String ROOT = "/";

    private final Handler resources;
    private final Map<String, Handler> handlersByRoot;

    /// @param resources handles the paths of resources
    /// @param handlersByRoot each handles its root, such as `/version`, and everything below it
    public Routes(Handler resources, Map<String, Handler> handlersByRoot) {
        this.resources = resources;
        this.handlersByRoot = Map.copyOf(handlersByRoot);
    }

    /// Answers 404 if a path begins with two slashes or has an empty group. kube-apiserver
    /// authorizes these like the plain paths, and has no route for them.
    public static Handler belowRoot(Handler routes) {
        return exchange -> {
            String path = exchange.info().path();
            return path.startsWith("//") || path.startsWith("/apis//")
                    ? NotFoundPage.reply()
                    : routes.handle(exchange);
        };
    }

    /// Refuses all but a GET of one path, which may end with a slash. The paths below it are not
    /// served, because policies grant each of those by itself.
    public static void requireDocument(String path, RequestInfo info) {
        if (!info.path().equals(path) && !info.path().equals(path + "/")) {
            throw RouteErrors.notFound();
        }
        if (!info.verb().equals("get")) {
            throw RouteErrors.methodNotAllowed();
        }
    }

    @Override
    public Reply handle(Exchange exchange) {
        return switch (exchange.info()) {
            case RequestInfo.OfResource _ -> resources.handle(exchange);
            case RequestInfo.OfPath path -> find(path.path()).handle(exchange);
        };
    }

    private Handler find(String path) {
        for (String root = path; !root.isEmpty(); root = parent(root)) {
            Handler handler = handlersByRoot.get(root);
            if (handler != null) {
                return handler;
            }
        }
        Handler index = handlersByRoot.get(ROOT);
        return path.equals(ROOT) && index != null ? index : _ -> NotFoundPage.reply();
    }

    private static String parent(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }
}
