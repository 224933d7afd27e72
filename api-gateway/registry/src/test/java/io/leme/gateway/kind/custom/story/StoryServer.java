package io.leme.gateway.kind.custom.story;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.codec.JsonText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// An API server on which stories are played.
interface StoryServer extends AutoCloseable {
    String JSON = "application/json";
    String TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io";

    record Answer(int code, List<String> warnings, String body) {}

    /// Returns when the response has begun.
    ///
    /// @param type of the body, or in a GET that of the response
    /// @return waits for the end of the response
    Supplier<Answer> open(String method, String target, String type, String body);

    /// The `clientConfig` by which this server reaches [RenamingWebhook].
    JsonNode webhook();

    /// Waits for the effect of a write of a definition.
    void await(BooleanSupplier condition);

    @Override
    void close();

    static Map<String, String> headers(String method, String type) {
        return Map.of(
                method.equals("GET") ? "accept" : "content-type", type, "user-agent", "story");
    }

    /// @param text may have single quotes in the place of double ones
    static JsonNode json(String text) {
        return parse(text.replace('\'', '"'));
    }

    static JsonNode parse(String text) {
        try {
            return JsonText.parseAny(text.getBytes(UTF_8));
        } catch (IOException broken) {
            throw new UncheckedIOException(text, broken);
        }
    }
}
