package io.leme.gateway.kind.custom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpServer;
import io.leme.gateway.webhook.NoServices;
import io.leme.gateway.webhook.WebhookConnections;
import io.leme.machinery.meta.status.ApiException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConversionWebhookClientTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "{'url':'https://127.0.0.1:1/','caBundle':'bm8='} | its caBundle can't be read",
                "{'url':'https://127.0.0.1:1/','caBundle':'='}"
                        + " | Post \"https://127.0.0.1:1/?timeout=30s\"",
                "{'url':'https://127.0.0.1:1/'} | Post \"https://127.0.0.1:1/?timeout=30s\"",
                "{'url':'https://a b'} | Post \"https://a b\"",
                "{} | Post \"\""
            })
    void whatCannotBeAskedFailsTheConversion(String clientConfig, String why) throws Exception {
        var webhook =
                new ConversionWebhookClient(
                        "a.example/v1, Kind=A",
                        new WebhookConnections(new NoServices()),
                        JSON.createObjectNode()
                                .set(
                                        "clientConfig",
                                        JSON.readTree(clientConfig.replace('\'', '"'))),
                        new Random(7));
        ObjectNode object = JSON.createObjectNode();

        assertThatThrownBy(() -> webhook.convert(List.of(object), "a.example/v2"))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining("conversion webhook for a.example/v1, Kind=A failed: " + why);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "v1beta1 | {'labels':{'a':'b'},'annotations':{'A.b/C':'x y'}} |",
                "v1 | {} | another request",
                "v1beta1 | {'labels':{'a':'x y'}} | invalid metadata.labels[a]",
                "v1beta1 | {'annotations':{'a':1}} | invalid metadata.annotations[a]"
            })
    void anAnswerWithoutUidIsChecked(String version, String metadata, @Nullable String why)
            throws Exception {
        byte[] answer =
                ("{'response':{'result':{'status':'Success'},'convertedObjects':"
                                + "[{'apiVersion':'a.example/v2','metadata':"
                                + metadata
                                + "}]}}")
                        .replace('\'', '"')
                        .getBytes(StandardCharsets.UTF_8);
        var server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    exchange.sendResponseHeaders(200, answer.length);
                    try (var out = exchange.getResponseBody()) {
                        out.write(answer);
                    }
                });
        server.start();
        ObjectNode conversion = JSON.createObjectNode();
        conversion.putArray("conversionReviewVersions").add(version);
        conversion
                .putObject("clientConfig")
                .put("url", "http://127.0.0.1:" + server.getAddress().getPort());
        var webhook =
                new ConversionWebhookClient(
                        "A", new WebhookConnections(new NoServices()), conversion, new Random(7));
        ObjectNode object = JSON.createObjectNode();
        object.putObject("metadata");

        try {
            if (why == null) {
                assertThat(
                                webhook.convert(List.of(object), "a.example/v2")
                                        .getFirst()
                                        .at("/metadata/labels/a")
                                        .asText())
                        .isEqualTo("b");
            } else {
                assertThatThrownBy(() -> webhook.convert(List.of(object), "a.example/v2"))
                        .hasMessageContaining(why);
            }
        } finally {
            server.stop(0);
        }
    }
}
