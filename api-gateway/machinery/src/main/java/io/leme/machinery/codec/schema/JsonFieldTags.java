package io.leme.machinery.codec.schema;

import io.leme.machinery.meta.BundledText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// The properties of JSON fields that protobuf descriptors lack, read from the table
/// `json-facts.txt` beside this class; the head of the table explains its syntax. Most of them are
/// struct tags and markers in the Go sources.
public final class JsonFieldTags {
    private static final String TABLE = "json-facts.txt";

    /// The tags of one field, as written in the table.
    public record Field(List<String> words) {
        private static final Field PLAIN = new Field(List.of());

        public boolean has(String word) {
            return words.contains(word);
        }

        public Optional<String> valueOf(String word) {
            for (String each : words) {
                if (each.startsWith(word) && each.startsWith("=", word.length())) {
                    return Optional.of(each.substring(word.length() + 1));
                }
            }
            return Optional.empty();
        }
    }

    private final List<TableBlocks> tables;

    /// The fields of the messages that were asked for.
    private final Map<String, Map<String, Field>> messages = new ConcurrentHashMap<>();

    private JsonFieldTags(String... names) {
        tables =
                Stream.of(names)
                        .map(name -> new TableBlocks(BundledText.read(JsonFieldTags.class, name)))
                        .toList();
    }

    static JsonFieldTags load() {
        return new JsonFieldTags(TABLE);
    }

    /// With the facts of `openapi-facts.txt`, which no request for objects needs.
    public static JsonFieldTags loadForOpenApi() {
        return new JsonFieldTags(TABLE, "openapi-facts.txt");
    }

    /// @param fullName of the protobuf field, including its message
    public Field of(String fullName) {
        int dot = fullName.lastIndexOf('.');
        return messages.computeIfAbsent(fullName.substring(0, dot), this::read)
                .getOrDefault(fullName.substring(dot + 1), Field.PLAIN);
    }

    private Map<String, Field> read(String message) {
        Map<String, Field> fields = new HashMap<>();
        for (TableBlocks table : tables) {
            for (List<String> line : table.lines(message)) {
                List<String> words =
                        new ArrayList<>(fields.getOrDefault(line.getFirst(), Field.PLAIN).words());
                words.addAll(line.subList(1, line.size()));
                fields.put(line.getFirst(), new Field(List.copyOf(words)));
            }
        }
        return fields;
    }
}
