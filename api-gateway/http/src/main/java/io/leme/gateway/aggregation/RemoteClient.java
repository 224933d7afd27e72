package io.leme.gateway.aggregation;

import io.leme.gateway.outbound.OutboundRequest;
import io.leme.gateway.outbound.OutboundResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/// Sends the gateway's own requests to an aggregated API server. Each response is limited in size,
/// and in the time until its last byte.
record RemoteClient(RemoteApi api, RemoteConnections connections) {
    static final int MAX_DOCUMENT_BYTES = 16 << 20;

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int SUCCESS = 2;

    /// @param target path and query, encoded
    OutboundRequest request(String target) throws IOException {
        return request(target, "system:kube-aggregator", List.of("system:masters"));
    }

    OutboundRequest request(String target, String user, List<String> groups) throws IOException {
        OutboundRequest request =
                connections
                        .request(target)
                        .with("accept", "application/json")
                        .with("x-remote-user", user);
        for (String group : groups) {
            request = request.with("x-remote-group", group);
        }
        return request;
    }

    /// Follows no redirect, because the request has the rights of the front proxy.
    OutboundResponse<byte[]> send(OutboundRequest request, int maxBytes)
            throws IOException, InterruptedException {
        return connections.client().fetch(request, _ -> false, TIMEOUT, maxBytes);
    }

    /// The body of a response that reports success.
    static byte[] body(OutboundResponse<byte[]> answer) throws IOException {
        if (answer.status() / 100 != SUCCESS) {
            throw new IOException("bad status from " + answer.url() + ": " + answer.status());
        }
        return answer.body();
    }
}
