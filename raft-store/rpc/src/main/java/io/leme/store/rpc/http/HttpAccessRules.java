package io.leme.store.rpc.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Decides who may call the HTTP endpoints of a socket, so that a page in a browser cannot. In each
/// set, `*` allows all.
///
/// @param origins the others whose pages may send requests (etcd: `--cors`)
/// @param hosts the only ones that requests without TLS may name, against DNS rebinding (etcd:
///   `--host-whitelist`); empty for those of this member
/// @param ownNames this member's, in lower case
public record HttpAccessRules(
        boolean servesHttp, Set<String> origins, Set<String> hosts, Set<String> ownNames) {
    public static final HttpAccessRules GRPC_ONLY =
            new HttpAccessRules(false, Set.of(), Set.of(), Set.of());

    private static final String ALL = "*";
    private static final Pattern HOST_AND_PORT = Pattern.compile("(?:\\[(.*)]|([^:]*))(?::\\d*)?");

    /// Names that nobody can register in the public DNS, such as those of containers and Services.
    private static final Pattern PRIVATE_NAME =
            Pattern.compile("[^.]*|.*\\.(localhost|localdomain|local|internal|home\\.arpa|svc)");

    public HttpAccessRules {
        origins = Set.copyOf(origins);
        hosts = Set.copyOf(hosts);
        ownNames = Set.copyOf(ownNames);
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
        if (!request.secure() && !isAllowed(host(authority), request)) {
            return Optional.of(
                    TextReply.text(
                            HttpResponseStatus.MISDIRECTED_REQUEST,
                            "the Host header was unrecognized: use TLS, or add \"%s\" to %s\n"
                                    .formatted(host(authority), "--host-whitelist")));
        }
        // CORS headers only hide a response: a browser still sends a plain POST or opens a
        // WebSocket. Clients that are not browsers send no origin, or that of the server.
        String ownOrigin = (request.secure() ? "https://" : "http://") + authority;
        return request.header(HttpHeaderNames.ORIGIN)
                .filter(origin -> !has(origins, origin) && !origin.equals(ownOrigin))
                .map(origin ->
                        TextReply.text(
                                HttpResponseStatus.FORBIDDEN,
                                "the origin \"" + origin + "\" is not listed in --cors\n"));
    }

    /// A member can't know all its names. So a request without the headers of a browser may have
    /// any name if it comes from another machine, and else a private one.
    private boolean isAllowed(String host, ReceivedRequest request) {
        if (!hosts.isEmpty()) {
            return has(hosts, host);
        }
        String name = host.toLowerCase(Locale.ROOT);
        if (has(ownNames, name)
                || name.equals("localhost")
                || NetUtil.isValidIpV4Address(name)
                || NetUtil.isValidIpV6Address(name)) {
            return true;
        }
        boolean isRemote =
                !request.host().isEmpty()
                        && !InetAddress.ofLiteral(request.host().replaceFirst("%.*", ""))
                                .isLoopbackAddress();
        return request.header(HttpHeaderNames.ORIGIN).isEmpty()
                && request.header(HttpHeaderNames.ACCEPT_LANGUAGE).isEmpty()
                && (isRemote || PRIVATE_NAME.matcher(name).matches());
    }

    private static boolean has(Set<String> allowed, String value) {
        return allowed.contains(ALL) || allowed.contains(value);
    }

    /// The headers of the response to a request with this `Origin` header.
    Map<String, String> corsHeaders(@Nullable CharSequence origin) {
        Map<String, String> headers = new HashMap<>();
        if (!origins.contains(ALL)) {
            headers.put("vary", "Origin");
            if (origin == null || !origins.contains(origin.toString())) {
                return headers;
            }
        }
        headers.put("access-control-allow-methods", "POST, GET, OPTIONS, PUT, DELETE");
        headers.put(
                "access-control-allow-origin",
                origins.contains(ALL) ? ALL : String.valueOf(origin));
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
