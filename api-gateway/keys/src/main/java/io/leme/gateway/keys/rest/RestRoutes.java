package io.leme.gateway.keys.rest;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.gateway.keys.space.CrossSite;
import io.leme.gateway.keys.space.KeyFilters;
import io.leme.gateway.keys.space.KeyRequest;
import io.leme.gateway.keys.space.KeyRight;
import io.leme.gateway.keys.store.KeyErrors;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.BundledText;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.RouteErrors;
import io.leme.machinery.meta.status.StatusReason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Selects what a REST request does, and the right that it needs.
public final class RestRoutes implements Handler {
    private final KeyFilters filters;

    public RestRoutes(KeyFilters filters) {
        this.filters = filters;
    }

    public static byte[] openApi() {
        try {
            return JsonText.compact(
                    new YAMLMapper().readTree(BundledText.read(RestRoutes.class, "openapi.yaml")));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /// The reply to any request, unless it would close an `EventSource` for good.
    public static Reply resumable(Request request, Reply reply) {
        return reply.code() >= Reply.FIRST_ERROR && RestTarget.isFor(request)
                ? RestWatch.resumable(request, reply)
                : reply;
    }

    /// No reply can run in a browser, whatever a value contains.
    @Override
    public Reply handle(Exchange exchange) {
        Reply reply = serve(exchange);
        if (reply.code() == StatusReason.UNAUTHORIZED.code()) {
            reply = reply.with("www-authenticate", "Bearer realm=\"leme\"");
        } else if (reply.code() == StatusReason.METHOD_NOT_ALLOWED.code()) {
            reply = reply.with("allow", allowedMethods(exchange.request()));
        } else if (reply.code() == StatusReason.UNSUPPORTED_MEDIA_TYPE.code()) {
            reply = reply.with("accept-encoding", "identity");
        }
        return reply.with("x-content-type-options", "nosniff")
                .with("content-security-policy", "default-src 'none'; sandbox");
    }

    private Reply serve(Exchange exchange) {
        Request request = exchange.request();
        RestTarget target = RestTarget.of(request);
        String method = request.method().equals("HEAD") ? "GET" : request.method();
        Optional<ApiException> refusal = refusal(method, request);
        if (refusal.isPresent()) {
            return serve(exchange, target, refused(refusal.get()));
        }
        if (isTxn(target, method)) {
            var head = new KeyFilters.Head(target.namespace(), KeyRight.UPDATE, false);
            return filters.serve(
                    exchange,
                    head,
                    filters.identify(request),
                    () -> RestTxn.decode(target, request),
                    KeyErrors::status);
        }
        return serve(
                exchange,
                target,
                decode(target, request, method)
                        .orElseGet(() -> refused(RouteErrors.methodNotAllowed())));
    }

    /// A body that is encoded, or only a part, would be stored as if it were the value.
    private static Optional<ApiException> refusal(String method, Request request) {
        if (method.equals("POST") && CrossSite.isUnasked(request)) {
            return Optional.of(ApiErrors.of(StatusReason.FORBIDDEN, CrossSite.REFUSAL));
        }
        if (!method.equals("POST") && !method.equals("PUT")) {
            return Optional.empty();
        }
        if (!request.headers("content-range").isEmpty()) {
            return Optional.of(
                    ApiErrors.badRequest("a value is written whole, without Content-Range"));
        }
        return request.headers("content-encoding").stream()
                .filter(each -> !each.isBlank() && !each.equalsIgnoreCase("identity"))
                .findAny()
                .map(_ ->
                        ApiErrors.of(
                                StatusReason.UNSUPPORTED_MEDIA_TYPE,
                                "a body is stored as it is sent, without Content-Encoding"));
    }

    private static String allowedMethods(Request request) {
        RestTarget target = RestTarget.of(request);
        return Stream.of("GET", "PUT", "POST", "DELETE")
                .filter(each -> isTxn(target, each) || decode(target, request, each).isPresent())
                .map(each -> each.equals("GET") ? "GET, HEAD" : each)
                .collect(Collectors.joining(", "));
    }

    private static boolean isTxn(RestTarget target, String method) {
        return target.root() == RestTarget.Root.TXN
                && method.equals("POST")
                && target.name().isEmpty();
    }

    private static Optional<KeyRequest> decode(RestTarget target, Request request, String method) {
        return switch (target.root()) {
            case KV -> new RestKeys(target, request).decode(method);
            case LEASES -> new RestLeases(target).decode(method);
            case LOCKS -> new RestLocks(target, request).decode(method);
            case TXN -> Optional.empty();
        };
    }

    private Reply serve(Exchange exchange, RestTarget target, KeyRequest decoded) {
        var head =
                new KeyFilters.Head(
                        target.namespace(),
                        decoded.rights().getFirst(),
                        decoded.rights().equals(KeyRight.TO_LOCK));
        return filters.serve(exchange, head, () -> decoded, KeyErrors::status);
    }

    private static KeyRequest refused(ApiException refusal) {
        return new KeyRequest(
                KeyRight.GET,
                (_, _) -> {
                    throw refusal;
                });
    }
}
