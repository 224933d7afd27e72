package io.leme.test;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Reads and writes the JSON of API requests. leme-test uses no JSON library, because its version
/// could conflict with the one in the user's project.
record Json(@Nullable Object value) {

    /// @throws IllegalStateException if the text is no JSON
    static Json parse(String text) {
        try {
            return new Json(new Parser(text).value());
        } catch (IndexOutOfBoundsException | IllegalArgumentException e) {
            throw new IllegalStateException("the answer is no JSON: " + text, e);
        }
    }

    /// Writes maps, collections, numbers, booleans and null as such, and all else as a string.
    static String write(@Nullable Object value) {
        if (value instanceof Json json) {
            return write(json.value);
        }
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(field -> write(field.getKey()) + ":" + write(field.getValue()))
                    .collect(Collectors.joining(",", "{", "}"));
        }
        if (value instanceof Collection<?> items) {
            return items.stream().map(Json::write).collect(Collectors.joining(",", "[", "]"));
        }
        if (value == null || value instanceof Number || value instanceof Boolean) {
            return String.valueOf(value);
        }
        return quote(value.toString());
    }

    /// The value at a path of field names. It is absent if one of them is.
    Json at(String... path) {
        Object found = value;
        for (String name : path) {
            found = found instanceof Map<?, ?> map ? map.get(name) : null;
        }
        return new Json(found);
    }

    /// The string, number or boolean at a path; empty if it is absent.
    String text(String... path) {
        Object found = at(path).value;
        return found == null ? "" : found.toString();
    }

    /// The items of the array at a path; none if it is absent.
    List<Json> items(String... path) {
        return at(path).value instanceof List<?> items
                ? items.stream().map(Json::new).toList()
                : List.of();
    }

    @Override
    public String toString() {
        return write(value);
    }

    private static String quote(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < ' ' || c == '"' || c == '\\') {
                quoted.append("\\u%04x".formatted((int) c));
            } else {
                quoted.append(c);
            }
        }
        return quoted.append('"').toString();
    }

    private static final class Parser {
        private static final int HEX_DIGITS = 4;

        private final String text;
        private int position;

        Parser(String text) {
            this.text = text;
        }

        @Nullable Object value() {
            if (skip("{")) {
                Map<String, @Nullable Object> fields = new LinkedHashMap<>();
                while (!skip("}")) {
                    require("\"");
                    String name = string();
                    require(":");
                    fields.put(name, value());
                    skip(",");
                }
                return fields;
            }
            if (skip("[")) {
                List<@Nullable Object> items = new ArrayList<>();
                while (!skip("]")) {
                    items.add(value());
                    skip(",");
                }
                return items;
            }
            return skip("\"") ? string() : literal();
        }

        private @Nullable Object literal() {
            int start = position;
            while (position < text.length() && ",]} \t\r\n".indexOf(text.charAt(position)) < 0) {
                position++;
            }
            String word = text.substring(start, position);
            return switch (word) {
                case "null" -> null;
                case "true", "false" -> Boolean.valueOf(word);
                default -> new BigDecimal(word);
            };
        }

        /// Reads on from the opening quote.
        private String string() {
            StringBuilder string = new StringBuilder();
            for (char c = next(); c != '"'; c = next()) {
                string.append(c == '\\' ? escaped() : c);
            }
            return string.toString();
        }

        private char escaped() {
            char c = next();
            if (c != 'u') {
                return "\"\\/\b\f\n\r\t".charAt("\"\\/bfnrt".indexOf(c));
            }
            position += HEX_DIGITS;
            return (char) Integer.parseInt(text, position - HEX_DIGITS, position, 16);
        }

        private char next() {
            return text.charAt(position++);
        }

        private void require(String token) {
            if (!skip(token)) {
                throw new IllegalArgumentException("no " + token + " at " + position);
            }
        }

        private boolean skip(String token) {
            while (Character.isWhitespace(text.charAt(position))) {
                position++;
            }
            boolean found = text.startsWith(token, position);
            position += found ? token.length() : 0;
            return found;
        }
    }
}
