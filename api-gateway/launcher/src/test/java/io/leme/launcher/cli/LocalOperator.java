package io.leme.launcher.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.leme.common.tls.Identity;
import io.leme.launcher.process.KeyFolders;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.ClientTls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// An operator on this machine, with a certificate that nobody trusts. It denies every admission,
/// marks what it converts, and serves the group `metrics.boats.example`.
final class LocalOperator implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpsServer server;

    LocalOperator(Path folder) throws Exception {
        Identity identity =
                KeyFolders.open(folder)
                        .identity("own", CertificateProfile.server("own", List.of("own.example")))
                        .read();
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(
                new HttpsConfigurator(ClientTls.trustingAll(Optional.of(identity))));
        server.createContext("/", LocalOperator::handle);
        server.start();
    }

    int port() {
        return server.getAddress().getPort();
    }

    private static void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String answer =
                    exchange.getRequestMethod().equals("POST")
                            ? review((ObjectNode) JSON.readTree(exchange.getRequestBody()))
                            : """
                            {"kind": "APIResourceList", "groupVersion": "metrics.boats.example/v1",
                             "resources": [], "servedBy": "the operator"}
                            """;
            exchange.getResponseHeaders().add("content-type", "application/json");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(answer.getBytes(StandardCharsets.UTF_8));
        }
    }

    private static String review(ObjectNode review) {
        JsonNode request = review.remove("request");
        ObjectNode response = review.putObject("response").put("uid", request.path("uid").asText());
        response.put("allowed", false).putObject("status").put("message", "by the operator");
        response.putObject("result").put("status", "Success");
        for (JsonNode each : request.path("objects")) {
            ObjectNode converted = ((ObjectNode) each).put("convertedBy", "the operator");
            converted.set("apiVersion", request.get("desiredAPIVersion"));
            response.withArrayProperty("convertedObjects").add(converted);
        }
        return review.toString();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
