package io.leme.gateway.aggregation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.outbound.OutboundRequest;
import io.leme.gateway.outbound.OutboundResponse;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiErrors;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;

/// Sends the gateway's own requests to an aggregated API server. Each response is limited in size,
/// and in the time until its last byte.
record RemoteClient(RemoteApi api, RemoteConnections connections) {
    static final int MAX_DOCUMENT_BYTES = 16 << 20;
    static final User AGGREGATOR =
            new User("system:kube-aggregator", "", List.of(User.MASTERS), new TreeMap<>());

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int SUCCESS = 2;

    /// @param target path and query, encoded
    OutboundRequest request(String target) throws IOException {
        return request(target, AGGREGATOR);
    }

    private OutboundRequest request(String target, User user) throws IOException {
        OutboundRequest request =
                connections
                        .request(target)
                        .with("accept", "application/json")
                        .with("x-remote-user", user.name());
        for (String group : user.groups()) {
            request = request.with("x-remote-group", group);
        }
        return request;
    }

    /// Follows no redirect, because the request has the rights of the front proxy.
    OutboundResponse<byte[]> send(OutboundRequest request, int maxBytes)
            throws IOException, InterruptedException {
        return connections.client().fetch(request, _ -> false, TIMEOUT, maxBytes);
    }

    /// Turns a response into the result of a call.
    @FunctionalInterface
    interface ResponseReader {
        ObjectNode read(OutboundResponse<byte[]> answer) throws IOException;
    }

    /// Sends a request for a path below the group and version.
    ///
    /// @throws ApiException if the server can't be reached
    ObjectNode call(String method, String path, User user, ResponseReader reader) {
        try {
            OutboundRequest request =
                    request(api.path() + path, user).withMethod(method, List.of());
            return reader.read(send(request, MAX_DOCUMENT_BYTES));
        } catch (IOException failure) {
            throw ApiErrors.serviceUnavailable(api.name() + ": " + failure.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw ApiErrors.timeout("the aggregated API server did not answer in time");
        }
    }

    /// The body of a response that reports success.
    static byte[] body(OutboundResponse<byte[]> answer) throws IOException {
        if (answer.status() / 100 != SUCCESS) {
            throw new IOException("bad status from " + answer.url() + ": " + answer.status());
        }
        return answer.body();
    }
}
