package io.leme.launcher.machine;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.util.NoSuchElementException;
import java.util.Optional;

/// Converts the records of this package to JSON and back. Their components are thus a frozen
/// format.
final class RecordJson {
    private static final JsonMapper JSON =
            JsonMapper.builder()
                    .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
                    .enable(SerializationFeature.INDENT_OUTPUT)
                    .build();

    private RecordJson() {}

    static String write(Record value) throws IOException {
        return JSON.writeValueAsString(value);
    }

    /// @param source for the error, which quotes none of the text, because that may be secret
    static <T extends Record> T read(String text, Class<T> type, Object source) throws IOException {
        try {
            return Optional.ofNullable(JSON.readValue(text, type)).orElseThrow();
        } catch (JsonProcessingException | NoSuchElementException _) {
            throw new IOException(source + " is malformed");
        }
    }
}
