package io.leme.launcher.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.outbound.DialOptions;
import io.leme.gateway.outbound.HttpUrl;
import io.leme.gateway.outbound.OutboundClient;
import io.leme.gateway.outbound.OutboundRequest;
import io.leme.gateway.outbound.OutboundResponse;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.ProtobufWriter;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;

/// Sends the requests of a [WarmUp] as one user, in the encodings of Kubernetes' own clients.
record WarmUpClient(
        OutboundClient client, String server, DialOptions options, ProtobufWriter protobuf) {
    static final String JSON = "application/json";
    static final String PROTOBUF = "application/vnd.kubernetes.protobuf";
    static final String NAMESPACE = "/api/v1/namespaces/default/";
    static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_RESPONSE_BYTES = 2 << 20;
    private static final int THREADS = 8;

    @FunctionalInterface
    interface Task {
        void run(int number) throws IOException, InterruptedException;
    }

    static void inParallel(int count, Task task) throws IOException, InterruptedException {
        try (var threads = Executors.newFixedThreadPool(THREADS, Thread.ofVirtual().factory())) {
            List<Callable<Integer>> calls =
                    IntStream.range(0, count)
                            .<Callable<Integer>>mapToObj(number ->
                                    () -> {
                                        task.run(number);
                                        return number;
                                    })
                            .toList();
            for (Future<Integer> call : threads.invokeAll(calls)) {
                call.get();
            }
        } catch (ExecutionException failed) {
            throw new IOException(failed.getMessage(), failed);
        }
    }

    /// Opens a watch and discards its events. Closing the result ends the watch.
    Closeable watch(String path, String type) throws IOException, InterruptedException {
        InputStream events = client.stream(request(path).with("accept", type), TIMEOUT).body();
        Thread.startVirtualThread(
                new FutureTask<>(() -> events.transferTo(OutputStream.nullOutputStream())));
        return events;
    }

    JsonNode get(String path) throws IOException, InterruptedException {
        return JsonText.parseStored(send("GET", path, JSON));
    }

    void create(String path, String json) throws IOException, InterruptedException {
        byte[] compact = JsonText.compact(JsonText.parseStored(json.getBytes(UTF_8)));
        send("POST", path, PROTOBUF, protobuf.write(compact));
    }

    void patch(String path, String json) throws IOException, InterruptedException {
        send("PATCH", path, "application/strategic-merge-patch+json", json.getBytes(UTF_8));
    }

    byte[] send(String method, String path, String type, byte[]... body)
            throws IOException, InterruptedException {
        OutboundRequest request =
                request(path)
                        .withMethod(method, List.of(body))
                        .with("content-type", type)
                        .with("accept", type.equals(JSON) ? JSON : PROTOBUF);
        OutboundResponse<byte[]> response =
                client.fetch(request, _ -> false, TIMEOUT, MAX_RESPONSE_BYTES);
        if (response.status() / 100 != 2) {
            throw new IOException(request + " was answered with status " + response.status());
        }
        return response.body();
    }

    private OutboundRequest request(String path) {
        return OutboundRequest.get(HttpUrl.parse(server + path), options);
    }
}
