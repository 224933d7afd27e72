package io.leme.gateway.configfile;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.leme.machinery.meta.status.FieldError;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/// The text of a configuration file and the errors that were found in it. Errors are collected, so
/// that the operator sees all at once, each with its line.
public final class ConfigSource {
    final BiConsumer<ConfigField, String> unknown;
    private final Path file;
    private final String text;
    private final Set<FieldError> errors = new LinkedHashSet<>();

    /// @param unknown receives each unknown field: its object and its name
    public ConfigSource(Path file, String text, BiConsumer<ConfigField, String> unknown) {
        this.file = file;
        this.text = text;
        this.unknown = unknown;
    }

    public Path file() {
        return file;
    }

    void add(FieldError error) {
        errors.add(error);
    }

    /// @throws ConfigFileException with all errors so far
    void requireValid() {
        if (!errors.isEmpty()) {
            throw new ConfigFileException(
                    file, errors.stream().map(this::located).collect(Collectors.joining("; ")));
        }
    }

    private String located(FieldError error) {
        int line = line(error.field());
        return line == 0 ? error.toString() : "line " + line + ": " + error;
    }

    /// The line of a field, or of the innermost one that lacks it; 0 if the top lacks it. The tree
    /// has no lines, so the text is parsed again. Tabs are replaced, because JSON may have them.
    private int line(String field) {
        int line = 0;
        int longest = 0;
        try (JsonParser parser = new YAMLFactory().createParser(text.replace('\t', ' '))) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                String path = path(parser.getParsingContext());
                if (path.length() > longest && isWithin(field, path)) {
                    longest = path.length();
                    line = parser.currentTokenLocation().getLineNr();
                }
            }
            return line;
        } catch (IOException _) {
            return line;
        }
    }

    private static boolean isWithin(String field, String path) {
        return field.equals(path) || field.startsWith(path + ".") || field.startsWith(path + "[");
    }

    /// In the form of [ConfigField#path].
    private static String path(JsonStreamContext context) {
        if (context.inRoot()) {
            return "";
        }
        String parent = path(context.getParent());
        if (context.inArray()) {
            return context.hasCurrentIndex()
                    ? parent + "[" + context.getCurrentIndex() + "]"
                    : parent;
        }
        if (!context.hasCurrentName()) {
            return parent;
        }
        return (parent.isEmpty() ? "" : parent + ".") + context.getCurrentName();
    }

    /// Reads UTF-8, or UTF-16 after a byte order mark, as kube-apiserver does.
    public static String read(Path file) {
        byte[] bytes;
        try {
            bytes = Files.readAllBytes(file);
        } catch (IOException e) {
            throw new ConfigFileException(file, e);
        }
        boolean wide = bytes.length > 1 && (bytes[0] & 0xFE) == 0xFE && (bytes[1] & 0xFE) == 0xFE;
        String text = new String(bytes, wide ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
        int undecoded = text.indexOf('\uFFFD');
        if (undecoded >= 0) {
            long line = text.substring(0, undecoded + 1).lines().count();
            throw new ConfigFileException(file, "line " + line + ": is not UTF-8");
        }
        return text;
    }
}
