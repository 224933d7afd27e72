package io.leme.gateway.http.forward;

import io.leme.gateway.aggregation.RemoteServer;
import io.leme.gateway.aggregation.RemoteServers;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.HttpField;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.request.RequestInfo;
import io.leme.gateway.meta.GroupVersion;
import io.leme.gateway.meta.status.ApiErrors;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Forwards requests for the groups of aggregated API servers, and hands all others on.
public final class ForwardingHandler implements Handler {
    private static final Pattern PATH =
            Pattern.compile("(?:/openapi/v3)?/apis/([^/]+)/([^/]+)(?:/.*)?");
    private static final int REDIRECTION = 3;
    private static final int BAD_GATEWAY = 502;
    private static final int UNAVAILABLE = 503;

    /// Fields of a reply that describe one connection, or that the gateway sets itself.
    private static final Set<String> OWN_FIELDS =
            Set.of(
                    "audit-id",
                    "cache-control",
                    "connection",
                    "content-length",
                    "date",
                    "keep-alive",
                    "transfer-encoding",
                    "upgrade");

    private final RemoteServers servers;
    private final Predicate<GroupVersion> isLocal;
    private final Handler local;

    /// @param isLocal whether the gateway serves a group and version itself, which nobody can
    ///   change
    /// @param local handles everything that is not forwarded
    public ForwardingHandler(
            RemoteServers servers, Predicate<GroupVersion> isLocal, Handler local) {
        this.servers = servers;
        this.isLocal = isLocal;
        this.local = local;
    }

    @Override
    public Reply handle(Exchange exchange) {
        if (servers.isEmpty()) {
            return local.handle(exchange);
        }
        Optional<RemoteServer> server =
                groupVersion(exchange.info()).filter(isLocal.negate()).flatMap(servers::find);
        return server.isPresent() ? forward(exchange, server.get()) : local.handle(exchange);
    }

    private static Optional<GroupVersion> groupVersion(RequestInfo info) {
        // As it was authorized: the pattern would miss a path with doubled slashes.
        if (info instanceof RequestInfo.OfResource resource) {
            return Optional.of(new GroupVersion(resource.group(), resource.version()));
        }
        Matcher parts = PATH.matcher(info.path());
        return parts.matches()
                ? Optional.of(new GroupVersion(parts.group(1), parts.group(2)))
                : Optional.empty();
    }

    private static Reply forward(Exchange exchange, RemoteServer server) {
        exchange.markServed();
        if (!server.isAvailable()) {
            return Reply.text(UNAVAILABLE, "service unavailable\n");
        }
        var request = new ForwardedRequest(exchange);
        try {
            HttpResponse<InputStream> answer = server.send(request.target(), request.build());
            var body = new ForwardedBody(answer.body());
            if (answer.statusCode() / 100 == REDIRECTION
                    && answer.headers().firstValue("location").isPresent()) {
                body.stop();
                return Reply.text(
                        BAD_GATEWAY,
                        "the backend attempted to redirect this request, which is not"
                                + " permitted\n");
            }
            List<HttpField> fields = fields(answer);
            return exchange.info().isLongRunning()
                    ? new Reply.Stream(answer.statusCode(), fields, body)
                    : new Reply.Chunked(answer.statusCode(), fields, body);
        } catch (IOException | IllegalArgumentException failure) {
            return Reply.text(UNAVAILABLE, "error trying to reach service: " + failure + "\n");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw ApiErrors.timeout("the aggregated API server did not answer in time");
        }
    }

    private static List<HttpField> fields(HttpResponse<?> answer) {
        List<HttpField> fields = new ArrayList<>();
        answer.headers()
                .map()
                .forEach((name, values) -> {
                    String lower = name.toLowerCase(Locale.ROOT);
                    if (!lower.startsWith(":") && !OWN_FIELDS.contains(lower)) {
                        values.forEach(value -> fields.add(new HttpField(lower, value)));
                    }
                });
        return fields;
    }
}
