package io.leme.gateway.http.filter;

import io.leme.gateway.authn.Credentials;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.request.Query;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Builds GET requests from header lines.
final class HeaderRequests {
    private HeaderRequests() {}

    /// @param target path and query
    /// @param lines `name=value`, with names in lower case
    static Exchange get(String target, List<String> lines) {
        Map<String, List<String>> headers = new HashMap<>();
        for (String line : lines) {
            String[] parts = line.split("=", 2);
            headers.computeIfAbsent(parts[0], _ -> new ArrayList<>()).add(parts[1]);
        }
        String[] parts = target.split("\\?", 2);
        String authorization = headers.getOrDefault("authorization", List.of("")).getFirst();
        return new Exchange(
                new Request(
                        "GET",
                        target,
                        parts[0],
                        parts.length == 1 ? Query.EMPTY : Query.parse(parts[1]),
                        name -> headers.getOrDefault(name, List.of()),
                        headers::keySet,
                        new Credentials(List.of(), Credentials.bearerTokenIn(authorization)),
                        "test",
                        () -> new byte[0]));
    }
}
