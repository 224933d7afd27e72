package io.leme.store.rpc.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Decides who may call the HTTP endpoints of a socket. An empty set allows all.
///
/// @param origins those whose pages may read responses (etcd: `--cors`)
/// @param hosts those that requests without TLS may name, against DNS rebinding (etcd:
///   `--host-whitelist`)
public record HttpAccessRules(boolean servesHttp, Set<String> origins, Set<String> hosts) {
    public static final HttpAccessRules GRPC_ONLY = new HttpAccessRules(false, Set.of(), Set.of());

    private static final Pattern HOST_AND_PORT = Pattern.compile("(?:\\[(.*)]|([^:]*)):\\d*");

    public HttpAccessRules {
        origins = Set.copyOf(origins);
        hosts = Set.copyOf(hosts);
    }

    /// Returns empty if the request may go on.
    Optional<TextReply> refusal(ReceivedRequest request) {
        if (!servesHttp) {
            return Optional.of(
                    TextReply.text(
                            HttpResponseStatus.NOT_FOUND,
                            "this URL serves gRPC only: HTTP is on --listen-client-http-urls\n"));
        }
        String authority = request.header(HttpHeaderNames.HOST).orElse("");
        if (!hosts.isEmpty() && !request.secure() && !hosts.contains(host(authority))) {
            return Optional.of(
                    TextReply.text(
                            HttpResponseStatus.MISDIRECTED_REQUEST,
                            "the Host header was unrecognized: use TLS, or add \"%s\" to %s\n"
                                    .formatted(host(authority), "--host-whitelist")));
        }
        // Browsers ignore CORS headers for WebSockets, so the server has to refuse other origins.
        // Clients that are not browsers send no origin, or that of the server.
        String ownOrigin = (request.secure() ? "https://" : "http://") + authority;
        return request.header(HttpHeaderNames.ORIGIN)
                .filter(_ -> !origins.isEmpty() && WebSocketUpgrade.isRequested(request))
                .filter(origin -> !origins.contains(origin) && !origin.equals(ownOrigin))
                .map(origin ->
                        TextReply.text(
                                HttpResponseStatus.FORBIDDEN,
                                "the origin \"" + origin + "\" is not listed in --cors\n"));
    }

    /// The headers of the response to a request with this `Origin` header.
    Map<String, String> corsHeaders(@Nullable CharSequence origin) {
        Map<String, String> headers = new HashMap<>();
        if (!origins.isEmpty()) {
            headers.put("vary", "Origin");
            if (origin == null || !origins.contains(origin.toString())) {
                return headers;
            }
        }
        headers.put("access-control-allow-methods", "POST, GET, OPTIONS, PUT, DELETE");
        headers.put(
                "access-control-allow-origin", origins.isEmpty() ? "*" : String.valueOf(origin));
        headers.put("access-control-allow-headers", "accept, content-type, authorization");
        return headers;
    }

    private static String host(String authority) {
        Matcher parts = HOST_AND_PORT.matcher(authority);
        if (!parts.matches()) {
            return authority;
        }
        return parts.group(1) != null ? parts.group(1) : parts.group(2);
    }
}
