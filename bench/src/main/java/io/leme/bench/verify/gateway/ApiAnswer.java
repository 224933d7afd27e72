package io.leme.bench.verify.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;

/// The response to a request.
///
/// @param code 0 if there was none
record ApiAnswer(long invoked, long returned, int code, JsonNode body) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /// A missing node for an empty text, and for one that a fault has cut short.
    static JsonNode parse(String text) {
        try {
            return JSON.readTree(text);
        } catch (IOException _) {
            return MissingNode.getInstance();
        }
    }

    boolean succeeded() {
        return code / 100 == 2;
    }

    /// The reason of a failure's Status.
    String reason() {
        return body.path("reason").asText();
    }

    /// Whether the gateway has decided the request, for or against it.
    boolean isDecided() {
        return code != 0 && code != 429 && code / 100 != 5;
    }

    /// Whether no fault explains it. Only a full range of addresses is an internal error.
    boolean isUnexpected() {
        return code == 400
                || code == 401
                || (reason().equals("InternalError") && !body.toString().contains("range is full"));
    }

    long version() {
        return body.at("/metadata/resourceVersion").asLong();
    }
}
