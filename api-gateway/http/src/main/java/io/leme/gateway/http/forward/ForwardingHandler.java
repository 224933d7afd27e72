package io.leme.gateway.http.forward;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.aggregation.RemoteServer;
import io.leme.gateway.aggregation.RemoteServers;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.request.RequestInfo;
import io.leme.gateway.http.wire.UpgradeRequest;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.RouteErrors;
import java.io.IOException;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Forwards requests for the groups of aggregated API servers, and hands all others on.
///
/// @param isLocal whether the gateway serves a group and version itself, which nobody can change
/// @param streams charges the memory of a connection for as long as it stays open
/// @param local handles everything that is not forwarded
public record ForwardingHandler(
        RemoteServers servers,
        Predicate<GroupVersion> isLocal,
        BiFunction<Request, Supplier<Reply>, Reply> streams,
        Handler local)
        implements Handler {
    private static final Pattern PATH =
            Pattern.compile("(?:/openapi/v3)?/apis/([^/]+)/([^/]+)(?:/.*)?");
    private static final Pattern LIST = Pattern.compile("/apis/([^/]+/[^/]+)/?");
    private static final int UNAVAILABLE = 503;

    @Override
    public Reply handle(Exchange exchange) {
        Optional<GroupVersion> foreign = groupVersion(exchange.info()).filter(isLocal.negate());
        Optional<RemoteServer> server = foreign.flatMap(servers::find);
        if (server.isEmpty()) {
            foreign.ifPresent(servers::requireAbsent);
        }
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

    private Reply forward(Exchange exchange, RemoteServer server) {
        exchange.markServed();
        exchange.markRelayed();
        if (!server.isAvailable()) {
            return Reply.text(UNAVAILABLE, "service unavailable\n");
        }
        Optional<String> notice = server.simulationNotice();
        if (notice.isPresent()) {
            exchange.warn(notice.get());
            return withoutResources(exchange.info());
        }
        var call = new ForwardedCall(exchange, server.connections());
        Optional<UpgradeRequest> upgrade = UpgradeRequest.of(exchange.request());
        return upgrade.isPresent()
                ? streams.apply(exchange.request(), () -> attempt(call, upgrade))
                : attempt(call, upgrade);
    }

    /// The answer of a server that has an empty list of resources.
    private static Reply withoutResources(RequestInfo info) {
        Matcher list = LIST.matcher(info.path());
        if (!list.matches()) {
            throw RouteErrors.notFound();
        }
        ObjectNode body =
                JsonNodeFactory.instance
                        .objectNode()
                        .put("kind", "APIResourceList")
                        .put("apiVersion", "v1")
                        .put("groupVersion", list.group(1));
        body.putArray("resources");
        return Reply.json(Reply.OK, JsonText.compact(body));
    }

    private static Reply attempt(ForwardedCall call, Optional<UpgradeRequest> upgrade) {
        try {
            return upgrade.isPresent() ? call.upgrade(upgrade.get()) : call.send();
        } catch (IOException | IllegalArgumentException failure) {
            return Reply.text(
                    UNAVAILABLE, "error trying to reach service: " + failure.getMessage() + "\n");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw ApiErrors.timeout("the aggregated API server did not answer in time");
        }
    }
}
