package io.leme.gateway.http.forward;

import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.HttpField;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.filter.AuditIdFilter;
import io.leme.gateway.outbound.HttpUrl;
import io.leme.machinery.meta.User;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A request as an aggregated API server receives it: without the credentials of the caller, whose
/// name is sent in headers.
///
/// @param exchange the request of the caller
record ForwardedRequest(Exchange exchange) {
    private static final String EXTRA = "x-remote-extra-";

    private static final String FORWARDED_FOR = "x-forwarded-for";

    /// Fields that describe one connection, credentials, and what the gateway sets. A browser's
    /// token is among the subprotocols of WebSocket. The body comes uncompressed, because the
    /// gateway compresses it for the caller.
    private static final Pattern DROPPED =
            Pattern.compile(
                    ":.*|accept-encoding|audit-id|authorization|connection|content-length|expect"
                            + "|host|http2-settings|impersonate-.*|keep-alive|proxy-.*|te|trailer"
                            + "|transfer-encoding|upgrade|sec-websocket-(key|protocol|version)"
                            + "|x-forwarded-(for|host|proto|uri)"
                            + "|x-remote-.*|x-stream-protocol-version");

    /// The address in the text of a socket address, such as `/10.0.0.1:443` or `/[::1]:443`.
    private static final Pattern CALLER = Pattern.compile(".*/\\[?([^\\[\\]]+)]?:\\d+");

    /// Path and query, encoded.
    String target() {
        String query = exchange.request().query().encoded();
        return query.isEmpty() ? path() : path() + "?" + query;
    }

    private String path() {
        return HttpUrl.escapedPath(exchange.request().path());
    }

    /// The header fields, except those of the connection.
    List<HttpField> fields() {
        Request request = exchange.request();
        Set<String> ofConnection =
                request.headers("connection").stream()
                        .flatMap(value -> Stream.of(value.split(",")))
                        .map(name -> name.strip().toLowerCase(Locale.ROOT))
                        .collect(Collectors.toSet());
        List<HttpField> fields = new ArrayList<>();
        for (String name : request.headerNames().get()) {
            if (!DROPPED.matcher(name).matches() && !ofConnection.contains(name)) {
                request.headers(name).forEach(value -> fields.add(new HttpField(name, value)));
            }
        }
        fields.add(new HttpField("x-forwarded-uri", path()));
        fields.add(new HttpField("x-forwarded-proto", "https"));
        if (!exchange.auditId().isEmpty()) {
            fields.add(new HttpField(AuditIdFilter.AUDIT_ID, exchange.auditId()));
        }
        addCaller(fields);
        addUser(fields);
        return fields;
    }

    private void addCaller(List<HttpField> fields) {
        Matcher caller = CALLER.matcher(exchange.request().remote());
        if (caller.matches()) {
            List<String> hops = new ArrayList<>(exchange.request().headers(FORWARDED_FOR));
            hops.add(caller.group(1));
            fields.add(new HttpField(FORWARDED_FOR, String.join(", ", hops)));
        }
    }

    private void addUser(List<HttpField> fields) {
        User user = exchange.user();
        fields.add(new HttpField("x-remote-user", user.name()));
        if (!user.uid().isEmpty()) {
            fields.add(new HttpField("x-remote-uid", user.uid()));
        }
        user.groups().forEach(group -> fields.add(new HttpField("x-remote-group", group)));
        user.extra()
                .forEach((key, values) -> {
                    String name = EXTRA + HttpUrl.escaped(key, "!#$&'*+-.^_`|~");
                    values.forEach(value -> fields.add(new HttpField(name, value)));
                });
    }
}
