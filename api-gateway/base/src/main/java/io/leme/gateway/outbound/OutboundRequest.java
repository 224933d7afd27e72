package io.leme.gateway.outbound;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// A request to another server.
///
/// @param fields with names in lower case, and without those that describe the connection or the
///   length of the body; values are sent in UTF-8
/// @param body its parts, which are not joined and must not change
public record OutboundRequest(
        String method,
        HttpUrl url,
        List<Map.Entry<String, String>> fields,
        List<byte[]> body,
        DialOptions options) {
    /// @throws IllegalArgumentException if a value has a control character
    public OutboundRequest {
        fields = List.copyOf(fields);
        body = List.copyOf(body);
        for (Map.Entry<String, String> field : fields) {
            if (field.getValue().chars().anyMatch(c -> (c < ' ' && c != '\t') || c == 0x7F)) {
                throw new IllegalArgumentException(
                        "invalid header field value for " + field.getKey());
            }
        }
    }

    /// A `GET` without header fields.
    public static OutboundRequest get(HttpUrl url, DialOptions options) {
        return new OutboundRequest("GET", url, List.of(), List.of(), options);
    }

    /// With one more header field.
    public OutboundRequest with(String name, String value) {
        var more = new ArrayList<>(fields);
        more.add(Map.entry(name, value));
        return new OutboundRequest(method, url, more, body, options);
    }

    public OutboundRequest withMethod(String other, List<byte[]> otherBody) {
        return new OutboundRequest(other, url, fields, otherBody, options);
    }

    /// Whether it may be sent again although the server may have acted on it.
    boolean isReplayable() {
        return Set.of("GET", "HEAD", "OPTIONS", "TRACE").contains(method);
    }

    /// The fields that are sent. As in client-go, the user of the URL precedes other credentials.
    List<Map.Entry<String, String>> sentFields() {
        var all = new ArrayList<>(fields);
        if (url.user().isPresent()) {
            all.removeIf(each -> each.getKey().equals("authorization"));
            all.add(Map.entry("authorization", url.user().get().basic()));
        }
        if (all.stream().noneMatch(each -> each.getKey().equals("user-agent"))) {
            all.add(Map.entry("user-agent", "leme-gateway"));
        }
        long length = body.stream().mapToLong(part -> part.length).sum();
        if (length > 0 || Set.of("POST", "PUT", "PATCH").contains(method)) {
            all.add(Map.entry("content-length", String.valueOf(length)));
        }
        return all;
    }

    /// The request that follows a redirect of this one. Credentials end for good where a redirect
    /// leaves TLS, or the first host and its subdomains.
    ///
    /// @param first the request of the caller
    OutboundRequest redirected(HttpUrl next, boolean keepsBody, OutboundRequest first) {
        boolean trusted =
                ("." + next.origin().host()).endsWith("." + first.url.origin().host())
                        && (next.host().equals(first.url.host()) || !next.host().contains(":"))
                        && (next.isSecure() || !url.isSecure());
        return new OutboundRequest(
                keepsBody || method.equals("HEAD") ? method : "GET",
                next,
                fields.stream()
                        .filter(each -> trusted || !each.getKey().equals("authorization"))
                        .filter(each -> keepsBody || !each.getKey().startsWith("content-"))
                        .toList(),
                keepsBody ? body : List.of(),
                next.origin().equals(first.url.origin())
                        ? first.options
                        : options.withoutAddress());
    }

    @Override
    public String toString() {
        return method + " " + url;
    }
}
