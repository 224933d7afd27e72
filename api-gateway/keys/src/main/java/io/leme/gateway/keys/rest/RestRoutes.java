package io.leme.gateway.keys.rest;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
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

    /// No reply can run in a browser, whatever a value contains.
    @Override
    public Reply handle(Exchange exchange) {
        return serve(exchange)
                .with("x-content-type-options", "nosniff")
                .with("content-security-policy", "default-src 'none'; sandbox");
    }

    private Reply serve(Exchange exchange) {
        Request request = exchange.request();
        RestTarget target = RestTarget.of(request);
        String method = request.method().equals("HEAD") ? "GET" : request.method();
        if (method.equals("POST") && isFromOtherSite(request)) {
            String why = "a page of another site must send Content-Type: application/json";
            return serve(exchange, target, refused(ApiErrors.of(StatusReason.FORBIDDEN, why)));
        }
        if (target.root() == RestTarget.Root.TXN
                && method.equals("POST")
                && target.name().isEmpty()) {
            var head = new KeyFilters.Head(target.namespace(), KeyRight.UPDATE, false);
            return filters.serve(
                    exchange,
                    head,
                    filters.identify(request),
                    () -> RestTxn.decode(target, request),
                    KeyErrors::status);
        }
        Optional<KeyRequest> decoded =
                switch (target.root()) {
                    case KV -> new RestKeys(target, request).decode(method);
                    case LEASES -> new RestLeases(target).decode(method);
                    case LOCKS -> new RestLocks(target, request).decode(method);
                    case TXN -> Optional.empty();
                };
        return serve(
                exchange, target, decoded.orElseGet(() -> refused(RouteErrors.methodNotAllowed())));
    }

    private Reply serve(Exchange exchange, RestTarget target, KeyRequest decoded) {
        var head =
                new KeyFilters.Head(
                        target.namespace(),
                        decoded.rights().getFirst(),
                        decoded.rights().equals(KeyRight.TO_LOCK));
        return filters.serve(exchange, head, () -> decoded, KeyErrors::status);
    }

    /// A browser sends a form to another site without asking it first, and with its certificate.
    private static boolean isFromOtherSite(Request request) {
        String site = request.header("sec-fetch-site");
        return (site.equals("cross-site") || site.equals("same-site"))
                && !request.header("content-type").startsWith("application/json");
    }

    private static KeyRequest refused(ApiException refusal) {
        return new KeyRequest(
                KeyRight.GET,
                (_, _) -> {
                    throw refusal;
                });
    }
}
