package io.leme.gateway.kind.custom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.leme.gateway.webhook.NoServices;
import io.leme.gateway.webhook.WebhookConnections;
import io.leme.machinery.codec.ApiObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Two versions of a kind, and a webhook that converts between them.
class WebhookConversionTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final List<JsonNode> requests = new CopyOnWriteArrayList<>();
    private volatile Consumer<ObjectNode> mistake = _ -> {};
    private HttpServer server;
    private WebhookConversion conversion;

    @BeforeEach
    void startWebhook() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::convert);
        server.start();
        ObjectNode config = JSON.createObjectNode();
        config.putObject("clientConfig")
                .put("url", "http://127.0.0.1:" + server.getAddress().getPort() + "/");
        conversion =
                new WebhookConversion(
                        new ConversionWebhookClient(
                                "a.example/v2, Kind=A",
                                new WebhookConnections(new NoServices()),
                                config,
                                new Random(7)),
                        "a.example/v1",
                        "a.example/v2");
    }

    @AfterEach
    void stopWebhook() {
        server.stop(0);
    }

    @Test
    void onlyObjectsOfTheOtherVersionAreConvertedAndAllAtOnce() {
        List<ApiObject> converted =
                conversion.allToServed(
                        List.of(object("a", "v2", 5), object("b", "v1", 6), object("c", "v2", 7)));

        assertThat(converted)
                .extracting(each -> each.tree().path("apiVersion").asText())
                .containsOnly("a.example/v1");
        assertThat(converted).extracting(ApiObject::resourceVersion).containsExactly(5L, 6L, 7L);
        assertThat(converted).extracting(each -> each.meta().name()).containsExactly("a", "b", "c");
        assertThat(requests)
                .singleElement()
                .satisfies(request -> {
                    assertThat(request.path("desiredAPIVersion").asText())
                            .isEqualTo("a.example/v1");
                    assertThat(request.path("objects")).hasSize(2);
                });
    }

    @Test
    void nobodyIsAskedWhenNothingIsToBeConverted() {
        ApiObject served = object("a", "v1", 5);

        assertThat(conversion.toServed(served)).isSameAs(served);
        assertThat(requests).isEmpty();
    }

    @Test
    void theWebhookChangesLabelsAndAnnotationsButNoOtherMetadata() {
        mistake =
                response -> {
                    ObjectNode metadata = response.withObject("/convertedObjects/0/metadata");
                    metadata.putObject("labels").put("x", "y");
                    metadata.putArray("finalizers").add("x.y/z");
                    metadata.remove("generation");
                };

        ObjectNode stored = conversion.toStored(object("a", "v1", 5).copy());

        assertThat(stored.at("/metadata/labels/x").asText()).isEqualTo("y");
        assertThat(stored.path("metadata").has("finalizers")).isFalse();
        assertThat(stored.at("/metadata/generation").asInt()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "/uid|\"other\"|it answered another request",
                "/result|{\"status\":\"Failure\",\"message\":\"no\"}|no",
                "/result|{}|it gave no reason",
                "/convertedObjects|[]|webhook returned 0 objects, expected 1",
                "/convertedObjects/0/apiVersion|\"a.example/v2\""
                        + "|webhook returned an object that is not of a.example/v1",
                "/convertedObjects/0/kind|\"B\""
                        + "|webhook returned an object that is not of a.example/v1",
                "/convertedObjects/0/metadata/name|\"b\"|webhook changed metadata.name",
                "/convertedObjects/0/metadata/uid|\"b\"|webhook changed metadata.uid"
            })
    void aWrongAnswerFailsTheConversion(String field, String value, String why) {
        mistake = response -> set(response, field, value);

        assertThatThrownBy(() -> conversion.toServed(object("a", "v2", 5)))
                .hasMessage(
                        "Internal error occurred: conversion webhook for a.example/v2, Kind=A"
                                + " failed: "
                                + why);
    }

    private static void set(ObjectNode response, String pointer, String value) {
        int last = pointer.lastIndexOf('/');
        try {
            ((ObjectNode) response.at(pointer.substring(0, last)))
                    .set(pointer.substring(last + 1), JSON.readTree(value));
        } catch (IOException broken) {
            throw new AssertionError(broken);
        }
    }

    private void convert(HttpExchange exchange) throws IOException {
        JsonNode request = JSON.readTree(exchange.getRequestBody()).path("request");
        requests.add(request);
        ObjectNode review = JSON.createObjectNode();
        ObjectNode response = review.putObject("response");
        response.set("uid", request.path("uid"));
        response.putObject("result").put("status", "Success");
        for (JsonNode object : request.path("objects")) {
            ObjectNode converted = object.deepCopy();
            converted.set("apiVersion", request.path("desiredAPIVersion"));
            response.withArray("convertedObjects").add(converted);
        }
        mistake.accept(response);
        byte[] body = JSON.writeValueAsBytes(review);
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private static ApiObject object(String name, String version, long resourceVersion) {
        ObjectNode object = JSON.createObjectNode();
        object.put("apiVersion", "a.example/" + version).put("kind", "A");
        object.putObject("metadata").put("name", name).put("uid", "u").put("generation", 3);
        return ApiObject.own(object, resourceVersion);
    }
}
