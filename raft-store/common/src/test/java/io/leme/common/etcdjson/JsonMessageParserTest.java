package io.leme.common.etcdjson;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.leme.wire.rpc.AuthenticateRequest;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonMessageParserTest {
    @ParameterizedTest
    @ValueSource(strings = {"\"a\\ud800\"", "\"\\udc00\\ud800\"", "[\"\\ud800\"]"})
    void halfOfASurrogatePairIsRefused(String password) throws IOException {
        JsonNode json = new JsonMapper().readTree("{\"password\": " + password + "}");

        assertThatThrownBy(() ->
                        JsonMessageParser.parse(json, AuthenticateRequest.getDefaultInstance()))
                .hasMessage("invalid value for field password: expected a string of valid Unicode");
    }
}
