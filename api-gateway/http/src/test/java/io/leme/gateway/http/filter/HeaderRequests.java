package io.leme.gateway.http.filter;

import io.leme.gateway.authn.Credentials;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.TestRequest;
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
        String authorization = headers.getOrDefault("authorization", List.of("")).getFirst();
        String token = Credentials.bearerTokenIn(authorization).orElse("");
        return new TestRequest("GET", target).repeatedHeaders(headers).token(token).exchange();
    }
}
