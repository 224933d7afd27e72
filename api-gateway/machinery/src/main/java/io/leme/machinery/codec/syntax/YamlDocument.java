package io.leme.machinery.codec.syntax;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/// Reads YAML and JSON that is not an API object, such as a configuration file.
public final class YamlDocument {
    private YamlDocument() {}

    /// A fraction keeps its digits, because `1.30` may be a version.
    ///
    /// @throws IOException if the text is no YAML, or has a field twice
    public static JsonNode strict(String text) throws IOException {
        TreeReader.Read read =
                YamlReader.read(text.getBytes(StandardCharsets.UTF_8), /* keepsDigits= */ true);
        if (!read.problems().isEmpty()) {
            throw new IOException(String.join(", ", read.problems()));
        }
        return read.tree();
    }
}
