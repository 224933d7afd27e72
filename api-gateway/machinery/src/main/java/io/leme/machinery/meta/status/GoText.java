package io.leme.machinery.meta.status;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Quotes text like Go's `%q`, which Kubernetes uses in its messages.
public final class GoText {
    private static final int DELETE = 0x7F;

    private GoText() {}

    /// The text in quotes, with escapes for unprintable characters.
    public static String quoted(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        text.codePoints().forEach(character -> append(quoted, character));
        return quoted.append('"').toString();
    }

    /// The texts in quotes, between brackets: `["a" "b"]`.
    public static String quoted(List<String> texts) {
        return texts.stream().map(GoText::quoted).collect(Collectors.joining(" ", "[", "]"));
    }

    /// A JSON value like Go's `%v` of a map: `map[a:1 b:[x y]]`, with sorted keys.
    public static String map(JsonNode value) {
        if (value.isArray()) {
            return value.valueStream().map(GoText::map).collect(Collectors.joining(" ", "[", "]"));
        }
        if (value.isObject()) {
            return value.propertyStream()
                    .sorted(Map.Entry.comparingByKey())
                    .map(entry -> entry.getKey() + ":" + map(entry.getValue()))
                    .collect(Collectors.joining(" ", "map[", "]"));
        }
        return value.isNull() ? "<nil>" : value.asText();
    }

    /// The type of a decoded JSON value like Go's `%T`.
    public static String type(JsonNode value) {
        return switch (value.getNodeType()) {
            case STRING, BINARY -> "string";
            case BOOLEAN -> "bool";
            case NUMBER -> value.isIntegralNumber() ? "int64" : "float64";
            case ARRAY -> "[]interface {}";
            case OBJECT, POJO -> "map[string]interface {}";
            case NULL, MISSING -> "<nil>";
        };
    }

    /// Whether a character is a letter, mark, number, punctuation, symbol or the ASCII space.
    public static boolean isPrintable(int character) {
        return switch (Character.getType(character)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.PRIVATE_USE,
                    Character.UNASSIGNED,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR ->
                    false;
            case Character.SPACE_SEPARATOR -> character == ' ';
            default -> true;
        };
    }

    private static void append(StringBuilder quoted, int character) {
        int named = "\"\\\007\b\f\n\r\t\013".indexOf(character);
        if (named >= 0) {
            quoted.append('\\').append("\"\\abfnrtv".charAt(named));
        } else if (isPrintable(character)) {
            quoted.appendCodePoint(character);
        } else if (character < ' ' || character == DELETE) {
            quoted.append("\\x").append(HexFormat.of().toHexDigits((byte) character));
        } else if (Character.isBmpCodePoint(character)) {
            quoted.append("\\u").append(HexFormat.of().toHexDigits((char) character));
        } else {
            quoted.append("\\U").append(HexFormat.of().toHexDigits(character));
        }
    }
}
