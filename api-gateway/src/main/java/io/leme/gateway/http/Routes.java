package io.leme.gateway.http;

import io.leme.gateway.http.request.RequestInfo;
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

    /// Answers paths that begin with two slashes with 404. kube-apiserver authorizes them like
    /// those with one, and has no route for them.
    public static Handler belowRoot(Handler routes) {
        return exchange ->
                exchange.info().path().startsWith("//")
                        ? NotFoundPage.reply()
                        : routes.handle(exchange);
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
