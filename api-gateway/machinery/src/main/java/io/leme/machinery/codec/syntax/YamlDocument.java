package io.leme.machinery.codec.syntax;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/// Reads YAML and JSON that is not an API object, such as a configuration file.
public final class YamlDocument {
    private YamlDocument() {}

    /// A fraction keeps its digits, because `1.30` may be a version.
    ///
    /// @throws IOException if the text is no YAML, or has a field twice or a second document
    public static JsonNode strict(String text) throws IOException {
        return read(text, YamlReader.Mode.SETTINGS);
    }

    /// Like [#strict], but a field that is there twice is only among the problems of the result.
    public static TreeReader.Read lenient(String text) throws IOException {
        return YamlReader.read(text.getBytes(StandardCharsets.UTF_8), YamlReader.Mode.SETTINGS);
    }

    /// Like [#strict], but `y` and `010` stay texts.
    public static JsonNode texts(String text) throws IOException {
        return read(text, YamlReader.Mode.TEXTS);
    }

    private static JsonNode read(String text, YamlReader.Mode mode) throws IOException {
        TreeReader.Read read = YamlReader.read(text.getBytes(StandardCharsets.UTF_8), mode);
        if (!read.problems().isEmpty()) {
            throw new IOException(String.join(", ", read.problems()));
        }
        return read.tree();
    }
}
