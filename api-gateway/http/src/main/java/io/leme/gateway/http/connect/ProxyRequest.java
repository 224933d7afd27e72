package io.leme.gateway.http.connect;

import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.HttpField;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.forward.ForwardedBody;
import io.leme.gateway.http.request.RequestInfo;
import io.leme.gateway.http.wire.BackendConnection;
import io.leme.gateway.http.wire.BackendRequest;
import io.leme.gateway.http.wire.BackendResponse;
import io.leme.gateway.http.wire.ByteRelay;
import io.leme.gateway.http.wire.UpgradeRequest;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.GoText;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A request that is passed to a pod or a node, without the credentials of the caller.
///
/// @param prefix the caller's path up to `/proxy`
/// @param path the rest; empty, or begins with a slash
record ProxyRequest(Request request, ProxyName name, String prefix, String path) {
    private static final int SEGMENTS_BEFORE_PATH = 3;
    private static final Set<Integer> WITHOUT_BODY = Set.of(204, 304);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofMinutes(5);

    /// Fields that describe one connection, and those that the gateway sets or consumes.
    private static final Pattern DROPPED_FROM_REQUESTS =
            Pattern.compile(
                    ":.*|authorization|proxy-.*|impersonate-.*|x-remote-.*|connection|keep-alive"
                            + "|content-length|expect|host|http2-settings|te|trailer|upgrade"
                            + "|transfer-encoding|sec-websocket-(key|version|protocol)"
                            + "|x-stream-protocol-version|x-forwarded-uri");

    /// Fields that describe one connection, those that the gateway sets, and those of CORS, with
    /// which a backend could open the API to scripts of other origins.
    private static final Pattern DROPPED_FROM_REPLIES =
            Pattern.compile(
                    "access-control-allow-.*|audit-id|connection|content-length|date|keep-alive"
                            + "|proxy-.*|trailer|transfer-encoding|upgrade");

    /// Opens the connection to the target.
    @FunctionalInterface
    interface Dialer {
        BackendConnection dial() throws IOException;
    }

    static ProxyRequest of(Exchange exchange, String path) {
        var info = (RequestInfo.OfResource) exchange.info();
        String rooted = path.isEmpty() || path.startsWith("/") ? path : "/" + path;
        return new ProxyRequest(exchange.request(), ProxyName.of(info), prefix(info), rooted);
    }

    private static String prefix(RequestInfo.OfResource info) {
        String scope = info.namespace().isEmpty() ? "" : "/namespaces/" + info.namespace();
        return "/api/v1" + scope + "/" + info.resource() + "/" + info.name() + "/proxy";
    }

    /// The part of a request's path after `/proxy`. Empty and `.` segments are dropped before
    /// admission, so that policies see the path that the target gets.
    static String path(RequestInfo.OfResource info) {
        String path =
                info.shape().segments().stream()
                        .skip(SEGMENTS_BEFORE_PATH)
                        .filter(each -> !each.isEmpty() && !each.equals("."))
                        .map(each -> "/" + each)
                        .collect(Collectors.joining());
        return info.path().endsWith("/") ? path + "/" : path;
    }

    String method() {
        return request.method();
    }

    String targetPath() {
        return path.isEmpty() ? "/" : path;
    }

    /// Sends a reader of `.../proxy` to `.../proxy/`, where relative links work.
    Optional<Reply> redirectToRoot() {
        boolean reads = method().equals("GET") || method().equals("HEAD");
        if (!path.isEmpty() || !reads || UpgradeRequest.of(request).isPresent()) {
            return Optional.empty();
        }
        var location = new HttpField("location", encoded(prefix) + "/" + query());
        return Optional.of(new Reply.Full(Reply.MOVED_PERMANENTLY, List.of(location), new byte[0]));
    }

    Reply send(InetSocketAddress address, Dialer dialer) {
        Optional<UpgradeRequest> upgrade = UpgradeRequest.of(request);
        String authority = Backends.authority(address);
        // Armeria takes all that follows the header of a WebSocket handshake for a body.
        byte[] body = upgrade.isPresent() ? new byte[0] : request.body().get();
        var forwarded =
                new BackendRequest(
                        method(),
                        encoded(targetPath()) + query(),
                        fields(authority, upgrade),
                        body);
        try {
            BackendResponse response = dialer.dial().send(forwarded, RESPONSE_TIMEOUT);
            if (upgrade.isPresent()) {
                return response.isUpgrade() ? relay(response) : refusedUpgrade(response);
            }
            return reply(response, authority);
        } catch (IOException e) {
            throw unreachable(authority + ": " + BackendFailure.describe(e));
        }
    }

    private List<HttpField> fields(String authority, Optional<UpgradeRequest> upgrade) {
        List<HttpField> fields = new ArrayList<>(List.of(new HttpField("Host", authority)));
        for (String each : request.headerNames().get()) {
            if (!DROPPED_FROM_REQUESTS.matcher(each).matches()) {
                request.headers(each).forEach(value -> fields.add(new HttpField(each, value)));
            }
        }
        fields.add(new HttpField("X-Forwarded-Uri", encoded(prefix + targetPath())));
        upgrade.ifPresent(each -> fields.addAll(each.fields()));
        return fields;
    }

    private Reply reply(BackendResponse response, String authority) throws IOException {
        if (response.isUpgrade()) {
            response.connection().close();
            throw new IOException("an upgrade that was not requested");
        }
        List<HttpField> fields = replyFields(response.fields(), authority);
        if (method().equals("HEAD") || WITHOUT_BODY.contains(response.code())) {
            response.connection().close();
            return new Reply.Full(response.code(), fields, new byte[0]);
        }
        InputStream body = response.body();
        String encoding = response.field("content-encoding");
        if (isWholePage(response) && (encoding.isEmpty() || encoding.equals("gzip"))) {
            fields.removeIf(field -> field.name().equals("content-encoding"));
            body = HtmlLinks.rewritten(body, !encoding.isEmpty(), link -> proxied(link, authority));
        }
        return new Reply.Stream(response.code(), fields, new ForwardedBody(body));
    }

    private static boolean isWholePage(BackendResponse response) {
        return response.field("content-type").matches("text/html *(;.*)?")
                && response.field("location").isEmpty()
                && response.field("content-range").isEmpty();
    }

    /// The header fields of a target's response as the caller gets them. Redirects to the target
    /// itself lead through the proxy again.
    List<HttpField> replyFields(List<HttpField> fields, String authority) {
        List<HttpField> kept = new ArrayList<>();
        for (HttpField field : fields) {
            String lower = field.name().toLowerCase(Locale.ROOT);
            if (!DROPPED_FROM_REPLIES.matcher(lower).matches()) {
                boolean redirect = lower.equals("location");
                kept.add(
                        new HttpField(
                                lower,
                                redirect ? proxied(field.value(), authority) : field.value()));
            }
        }
        return kept;
    }

    private String proxied(String location, String authority) {
        String local = location;
        for (String scheme : List.of("//", "http://", "https://")) {
            if (location.startsWith(scheme + authority + "/")) {
                local = location.substring(scheme.length() + authority.length());
            }
        }
        boolean absolutePath = local.startsWith("/") && !local.startsWith("//");
        return absolutePath && !local.startsWith(prefix) ? encoded(prefix) + local : local;
    }

    private String query() {
        String text = request.query().received();
        return text.isEmpty() ? "" : "?" + text;
    }

    private static String encoded(String path) {
        try {
            return new URI(null, null, path, null).toASCIIString();
        } catch (URISyntaxException e) {
            throw ApiErrors.badRequest("the path is not valid: " + e.getMessage());
        }
    }

    /// Passes a backend's upgrade on to the caller.
    static Reply relay(BackendResponse response) {
        return new Reply.Upgrade(response.fields(), new ByteRelay(response.connection()));
    }

    /// Passes a backend's error on. Redirects are not followed, by the gateway or by the caller.
    static Reply refusedUpgrade(BackendResponse response) throws IOException {
        if (response.code() < Reply.FIRST_ERROR) {
            response.connection().close();
            throw ApiErrors.unknown("invalid upgrade response: status code " + response.code());
        }
        return Reply.text(response.code(), response.errorText());
    }

    static ApiException unreachable(String why) {
        return ApiErrors.serviceUnavailable("error trying to reach service: " + why);
    }

    /// The object in the path of a proxy: `NAME`, `NAME:PORT` or `SCHEME:NAME:PORT`.
    ///
    /// @param secure whether the scheme is `https`
    /// @param port a number, the name of a service's port, or empty
    record ProxyName(boolean secure, String name, String port) {
        /// @throws ApiException BadRequest
        static ProxyName of(RequestInfo.OfResource info) {
            List<String> parts = List.of(info.name().split(":", -1));
            String scheme = parts.size() == 3 ? parts.getFirst() : "";
            String name = parts.get(parts.size() == 3 ? 1 : 0);
            if (parts.size() > 3
                    || name.isEmpty()
                    || !List.of("", "http", "https").contains(scheme)) {
                String singular = info.resource().substring(0, info.resource().length() - 1);
                throw ApiErrors.badRequest(
                        "invalid " + singular + " request " + GoText.quoted(info.name()));
            }
            return new ProxyName(
                    scheme.equals("https"), name, parts.size() > 1 ? parts.getLast() : "");
        }
    }
}
