package io.leme.gateway.http;

import io.leme.gateway.authn.Credentials;
import io.leme.gateway.http.request.Query;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Builds a request for a handler that is called without a server.
public final class TestRequest {
    private final String method;
    private final String target;
    private final Map<String, List<String>> headers = new HashMap<>();
    private Optional<String> token = Optional.empty();
    private String remote = "test";
    private byte[] body = {};

    /// @param target path and query; the path is not decoded
    public TestRequest(String method, String target) {
        this.method = method;
        this.target = target;
    }

    /// @param values by names in lower case
    public TestRequest headers(Map<String, String> values) {
        values.forEach((name, value) -> headers.put(name, List.of(value)));
        return this;
    }

    public TestRequest repeatedHeaders(Map<String, List<String>> values) {
        headers.putAll(values);
        return this;
    }

    /// @param bearer empty for none
    public TestRequest token(String bearer) {
        token = bearer.isEmpty() ? Optional.empty() : Optional.of(bearer);
        return this;
    }

    public TestRequest from(String address) {
        remote = address;
        return this;
    }

    public TestRequest body(byte[] bytes) {
        body = bytes;
        return this;
    }

    public Request build() {
        String[] parts = target.split("\\?", 2);
        return new Request(
                method,
                target,
                parts[0],
                parts.length == 1 ? Query.EMPTY : Query.parse(parts[1]),
                name -> headers.getOrDefault(name, List.of()),
                headers::keySet,
                new Credentials(List.of(), token),
                remote,
                () -> body,
                _ -> {},
                _ -> {});
    }

    public Exchange exchange() {
        return new Exchange(build());
    }
}
