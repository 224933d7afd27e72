package io.leme.gateway.admission.webhook;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// A server with webhooks, each at a path of its own, that keeps the reviews it gets.
final class ReviewServer implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpServer server;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Map<String, Webhook> webhooks = new ConcurrentHashMap<>();
    private final List<ObjectNode> requests = new CopyOnWriteArrayList<>();
    private final List<String> versions = new CopyOnWriteArrayList<>();

    /// Fills the response to a request.
    @FunctionalInterface
    interface Webhook {
        void answer(ObjectNode request, ObjectNode response) throws InterruptedException;
    }

    ReviewServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.createContext("/", this::answer);
        server.start();
    }

    void serve(String path, Webhook webhook) {
        webhooks.put(path, webhook);
    }

    String url(String path) {
        return "http://127.0.0.1:" + server.getAddress().getPort() + path;
    }

    /// The requests in the order of their arrival.
    List<ObjectNode> requests() {
        return requests;
    }

    /// The `apiVersion` of each review.
    List<String> versions() {
        return versions;
    }

    /// Lets a request pass with a JSON patch.
    static void patch(ObjectNode response, String patch) {
        byte[] text = patch.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        response.put("allowed", true)
                .put("patchType", "JSONPatch")
                .put("patch", Base64.getEncoder().encodeToString(text));
    }

    private void answer(HttpExchange exchange) throws IOException {
        ObjectNode review = (ObjectNode) JSON.readTree(exchange.getRequestBody().readAllBytes());
        ObjectNode request = (ObjectNode) review.get("request");
        requests.add(request);
        versions.add(review.path("apiVersion").asText());
        ObjectNode answer = JSON.createObjectNode();
        answer.set("apiVersion", review.get("apiVersion"));
        answer.set("kind", review.get("kind"));
        ObjectNode response = answer.putObject("response");
        response.set("uid", request.get("uid"));
        try {
            webhooks.get(exchange.getRequestURI().getPath()).answer(request, response);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        byte[] body = JSON.writeValueAsBytes(answer);
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
