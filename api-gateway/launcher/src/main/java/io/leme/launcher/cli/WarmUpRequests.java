package io.leme.launcher.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.gateway.outbound.DialOptions;
import io.leme.gateway.outbound.HttpUrl;
import io.leme.gateway.outbound.OutboundClient;
import io.leme.gateway.outbound.OutboundRequest;
import io.leme.gateway.outbound.OutboundResponse;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.ProtobufWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/// Creates, updates and deletes pods, with the verbs and encodings of Kubernetes' own clients.
final class WarmUpRequests {
    private static final String JSON = "application/json";
    private static final String PROTOBUF = "application/vnd.kubernetes.protobuf";
    private static final String PATCH = "application/strategic-merge-patch+json";
    private static final String ACCOUNT =
            """
            {"apiVersion":"v1","kind":"ServiceAccount","metadata":{"name":"web"}}
            """;
    private static final String RUNNING =
            """
            {"status":{"phase":"Running","conditions":[{"type":"Ready","status":"True"}]}}
            """;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_RESPONSE_BYTES = 1 << 20;
    private static final int CLIENTS = 8;

    /// One of so many pods is also read, updated and patched.
    private static final int CHANGED_EVERY = 4;

    private final OutboundClient client = new OutboundClient();
    private final String namespace;
    private final DialOptions options;
    private final ProtobufWriter protobuf;
    private final String podText;
    private final String ownerUid;

    WarmUpRequests(String server, DialOptions options, ProtobufWriter protobuf)
            throws IOException, InterruptedException {
        this.namespace = server + "/api/v1/namespaces/default/";
        this.options = options;
        this.protobuf = protobuf;
        try (InputStream text = WarmUpRequests.class.getResourceAsStream("warm-up-pod.json")) {
            byte[] indented = Objects.requireNonNull(text).readAllBytes();
            podText = new String(JsonText.compact(JsonText.parseStored(indented)), UTF_8);
        }
        byte[] owner = send("POST", "serviceaccounts", JSON, ACCOUNT.getBytes(UTF_8));
        ownerUid = JsonText.parseStored(owner).at("/metadata/uid").asText();
    }

    /// Creates so many pods under a watch, and deletes them.
    void round(int pods) throws IOException, InterruptedException {
        OutboundRequest watch = request("pods?watch=true").with("accept", PROTOBUF);
        try (var clients = Executors.newFixedThreadPool(CLIENTS, Thread.ofVirtual().factory());
                InputStream events = client.stream(watch, TIMEOUT).body()) {
            var _ = clients.submit(() -> events.transferTo(OutputStream.nullOutputStream()));
            List<Callable<byte[]>> lives =
                    IntStream.range(0, pods)
                            .<Callable<byte[]>>mapToObj(pod -> () -> createAndDelete(pod))
                            .toList();
            for (Future<byte[]> life : clients.invokeAll(lives)) {
                life.get();
            }
        } catch (ExecutionException failed) {
            throw new IOException(failed.getMessage(), failed);
        }
    }

    private byte[] createAndDelete(int number) throws IOException, InterruptedException {
        String name = "web-" + number;
        String path = "pods/" + name;
        send(
                "POST",
                "pods",
                PROTOBUF,
                protobuf.write(podText.formatted(name, ownerUid).getBytes(UTF_8)));
        if (number % CHANGED_EVERY == 0) {
            send("PUT", path, JSON, send("GET", path, JSON));
            send("PATCH", path + "/status", PATCH, RUNNING.getBytes(UTF_8));
        }
        return send("DELETE", path, PROTOBUF);
    }

    private byte[] send(String method, String path, String type, byte[]... body)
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
        return OutboundRequest.get(HttpUrl.parse(namespace + path), options);
    }
}
