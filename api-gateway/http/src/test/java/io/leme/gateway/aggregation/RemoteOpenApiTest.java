package io.leme.gateway.aggregation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.JsonText;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RemoteOpenApiTest {
    private static final String DOCUMENT =
            """
            {"paths": {"/apis/a/v1/boats": {"parameters": [{"$ref": "#/parameters/p"}],
                                            "get": {"schema": {"$ref": "#/definitions/Boat"}}},
                       "/apis/a/v10/cars": {"get": {"schema": {"$ref": "#/definitions/Car"}}}},
             "parameters": {"p": {"name": "pretty"}},
             "definitions": {"Boat": {"properties": {"$ref": {"$ref": "%s"}}},
                             "a/Oar": {"items": {"$ref": "#/definitions/Boat"}},
                             "Car": {}}}
            """;

    @Test
    void onlyWhatTheGroupAndVersionNeedIsTaken() throws IOException {
        ObjectNode part = select("#/definitions/a~1Oar");

        assertThat(part.path("paths").fieldNames()).toIterable().containsOnly("/apis/a/v1/boats");
        assertThat(part.path("definitions").fieldNames())
                .toIterable()
                .containsOnly("Boat", "a/Oar");
        assertThat(part.findPath("parameters").toString()).isEqualTo("[{\"name\":\"pretty\"}]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"#/definitions/Sail", "#/parameters/p", "other.json", ""})
    void aDocumentWithAnUnresolvedReferenceIsRefused(String reference) {
        assertThatThrownBy(() -> select(reference)).hasMessage("unresolved reference " + reference);
    }

    private static ObjectNode select(String reference) throws IOException {
        return RemoteOpenApi.select(
                JsonText.parseStored(DOCUMENT.replace("%s", reference).getBytes(UTF_8)),
                "/apis/a/v1/");
    }
}
