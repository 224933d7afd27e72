package io.leme.gateway.aggregation;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Sends the gateway's own requests to an aggregated API server. Each response is limited in size,
/// and in the time until its last byte.
record RemoteClient(RemoteApi api, RemoteConnections connections) {
    static final int MAX_DOCUMENT_BYTES = 16 << 20;

    private static final int MAX_SECONDS = 5;
    private static final int SUCCESS = 2;

    /// @param target path and query, encoded
    HttpRequest.Builder request(String target) throws IOException {
        return request(connections.address(), target);
    }

    HttpRequest.Builder request(InetSocketAddress address, String target) {
        return HttpRequest.newBuilder(RemoteConnections.uri(address, target))
                .header("accept", "application/json")
                .header("x-remote-user", "system:kube-aggregator")
                .header("x-remote-group", "system:masters");
    }

    HttpResponse<byte[]> send(HttpRequest.Builder request, int maxBytes)
            throws IOException, InterruptedException {
        if (!connections.hasClient()) {
            throw new IOException("the server has not been reached yet");
        }
        var body =
                HttpResponse.BodyHandlers.limiting(
                        HttpResponse.BodyHandlers.ofByteArray(), maxBytes);
        HttpRequest built = request.build();
        var answer = connections.client(built.uri()).sendAsync(built, body);
        try {
            return answer.get(MAX_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException failure) {
            throw new IOException(failure.getCause());
        } catch (TimeoutException late) {
            throw new IOException("no complete response within " + MAX_SECONDS + " s", late);
        } finally {
            answer.cancel(true);
        }
    }

    /// The body of a response that reports success.
    static byte[] body(HttpResponse<byte[]> answer) throws IOException {
        if (answer.statusCode() / 100 != SUCCESS) {
            throw new IOException("bad status from " + answer.uri() + ": " + answer.statusCode());
        }
        return answer.body();
    }
}
