package io.leme.gateway.http.filter;

import io.leme.gateway.config.BrowserSettings;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Adds `Strict-Transport-Security` and the fields of cross-origin resource sharing, with the
/// values of kube-apiserver. Preflight requests are answered here, because they have no
/// credentials.
public final class BrowserHeaders implements Handler {
    /// Room for a scheme, the longest host name and a port. The patterns see nothing longer.
    private static final int MAX_ORIGIN_CHARS = 300;

    private static final String TRANSPORT_SECURITY = "strict-transport-security";

    private final String directives;
    private final List<Pattern> origins;
    private final Predicate<Request> isForKeys;
    private final Handler next;

    private BrowserHeaders(BrowserSettings settings, Predicate<Request> isForKeys, Handler next) {
        this.isForKeys = isForKeys;
        this.directives = String.join("; ", settings.transportSecurity());
        this.origins = settings.allowedOrigins();
        this.next = next;
    }

    /// @param isForKeys whether a request also has conditions, and a response revisions
    public static Handler around(
            Handler next, BrowserSettings settings, Predicate<Request> isForKeys) {
        return settings.transportSecurity().isEmpty() && settings.allowedOrigins().isEmpty()
                ? next
                : new BrowserHeaders(settings, isForKeys, next);
    }

    @Override
    public Reply handle(Exchange exchange) {
        String origin = exchange.request().header("origin");
        if (!isAllowed(origin)) {
            return secured(next.handle(exchange));
        }
        Reply reply =
                exchange.request().method().equals("OPTIONS")
                        ? new Reply.Full(Reply.NO_CONTENT, List.of(), new byte[0])
                        : next.handle(exchange);
        boolean keys = isForKeys.test(exchange.request());
        return secured(reply)
                .with("access-control-allow-origin", origin)
                .with("access-control-allow-methods", "POST, GET, OPTIONS, PUT, DELETE, PATCH")
                .with(
                        "access-control-allow-headers",
                        "Content-Type, Content-Length, Accept-Encoding, X-CSRF-Token,"
                                + " Authorization, X-Requested-With, If-Modified-Since"
                                + (keys
                                        ? ", If-Match, If-None-Match, Last-Event-ID, Leme-Namespace"
                                        : ""))
                .with(
                        "access-control-expose-headers",
                        keys ? "Date, ETag, Leme-Revision, Leme-Lease, Retry-After" : "Date")
                .with("access-control-allow-credentials", "true");
    }

    private boolean isAllowed(String origin) {
        return !origin.isEmpty()
                && origin.length() <= MAX_ORIGIN_CHARS
                && origins.stream().anyMatch(each -> each.matcher(origin).find());
    }

    private Reply secured(Reply reply) {
        return directives.isEmpty() ? reply : reply.with(TRANSPORT_SECURITY, directives);
    }
}
