package io.leme.gateway.http.filter;

import io.leme.gateway.authn.Credentials;
import io.leme.gateway.config.ProxyHeaders;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Request;
import io.leme.machinery.meta.User;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;

/// Moves the header fields of a front proxy into the credentials of a request, where authentication
/// decides whether they count. No later handler sees them, so they reach no backend.
public final class FrontProxyHandler {
    private final ProxyHeaders headers;

    private FrontProxyHandler(ProxyHeaders headers) {
        this.headers =
                new ProxyHeaders(
                        lowerCase(headers.user()),
                        lowerCase(headers.uid()),
                        lowerCase(headers.groups()),
                        lowerCase(headers.extraPrefixes()));
    }

    public static Handler around(Handler next, ProxyHeaders headers) {
        UnaryOperator<Request> moved = of(headers);
        return headers.equals(ProxyHeaders.NONE)
                ? next
                : exchange -> next.handle(new Exchange(moved.apply(exchange.request())));
    }

    /// Turns a request into the one that later handlers see.
    public static UnaryOperator<Request> of(ProxyHeaders headers) {
        return new FrontProxyHandler(headers)::moved;
    }

    private static List<String> lowerCase(List<String> names) {
        return names.stream().map(name -> name.toLowerCase(Locale.ROOT)).toList();
    }

    private Request moved(Request request) {
        String name = first(request, headers.user());
        Credentials credentials =
                name.isEmpty()
                        ? request.credentials()
                        : request.credentials().speakingFor(user(name, request));
        return request.withCredentials(credentials, this::isOfProxy);
    }

    private boolean isOfProxy(String field) {
        if (headers.user().contains(field)
                || headers.uid().contains(field)
                || headers.groups().contains(field)) {
            return true;
        }
        for (String prefix : headers.extraPrefixes()) {
            if (field.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    private User user(String name, Request request) {
        List<String> groups =
                headers.groups().stream()
                        .flatMap(field -> request.headers(field).stream())
                        .filter(group -> !group.isEmpty())
                        .toList();
        return User.authenticated(name, first(request, headers.uid()), groups).with(extra(request));
    }

    private Map<String, List<String>> extra(Request request) {
        Map<String, List<String>> extra = new HashMap<>();
        for (String prefix : headers.extraPrefixes()) {
            for (String field : request.headerNames().get()) {
                if (field.startsWith(prefix)) {
                    String key = ImpersonationHeaders.decodedKey(field.substring(prefix.length()));
                    extra.computeIfAbsent(key, _ -> new ArrayList<>())
                            .addAll(request.headers(field));
                }
            }
        }
        return extra;
    }

    private static String first(Request request, List<String> fields) {
        for (String field : fields) {
            String value = request.header(field);
            if (!value.isEmpty()) {
                return value;
            }
        }
        return "";
    }
}
