package io.leme.machinery.codec.syntax;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.meta.status.GoText;
import java.io.IOException;
import java.util.Locale;
import java.util.Optional;

/// Finds the first syntax error of a JSON text. Jackson's messages can't be translated, because
/// they name tokens where Go names one byte and what it expected there.
public final class JsonSyntax {

    private static final String DIGITS = "0123456789";

    private final byte[] text;
    private int position;

    private JsonSyntax(byte[] text) {
        this.text = text;
    }

    /// Why a text was refused.
    ///
    /// @param refusal of the parser; its reason is returned if the syntax is correct
    public static String problem(byte[] text, IOException refusal) {
        return firstError(text)
                .orElseGet(() ->
                        refusal instanceof JsonProcessingException limit
                                ? limit.getOriginalMessage()
                                : String.valueOf(refusal.getMessage()));
    }

    /// Empty if the syntax is correct.
    public static Optional<String> firstError(byte[] text) {
        var syntax = new JsonSyntax(text);
        try {
            syntax.value(0);
            if (syntax.position < text.length) {
                throw syntax.error("after top-level value");
            }
        } catch (IOException found) {
            return Optional.of(String.valueOf(found.getMessage()));
        }
        return Optional.empty();
    }

    /// The error for a whole text of the wrong JSON type.
    public static String wrongType(JsonNode value, String goType) {
        return "json: cannot unmarshal " + typeName(value) + " into Go value of type " + goType;
    }

    /// The JSON type of a value, as the errors of Go's decoder name it.
    public static String typeName(JsonNode value) {
        return value.isBoolean() ? "bool" : value.getNodeType().name().toLowerCase(Locale.ROOT);
    }

    private void value(int depth) throws IOException {
        if (depth > TreeReader.MAX_DEPTH) {
            throw new IOException("exceeded max depth");
        }
        skipSpace();
        switch (next()) {
            case '{' -> object(depth);
            case '[' -> array(depth);
            case '"' -> string();
            case 't' -> literal("true");
            case 'f' -> literal("false");
            case 'n' -> literal("null");
            default -> number();
        }
        skipSpace();
    }

    private void object(int depth) throws IOException {
        position++;
        skipSpace();
        if (accept("}")) {
            return;
        }
        do {
            skipSpace();
            string();
            skipSpace();
            require(":", "after object key");
            value(depth + 1);
        } while (accept(","));
        require("}", "after object key:value pair");
    }

    private void array(int depth) throws IOException {
        position++;
        skipSpace();
        if (accept("]")) {
            return;
        }
        do {
            value(depth + 1);
        } while (accept(","));
        require("]", "after array element");
    }

    private void string() throws IOException {
        require("\"", "looking for beginning of object key string");
        while (!accept("\"")) {
            if (next() < ' ') {
                throw error("in string literal");
            }
            if (accept("\\")) {
                escape();
            } else {
                position++;
            }
        }
    }

    private void escape() throws IOException {
        if (!accept("u")) {
            require("bfnrt\\/\"", "in string escape code");
            return;
        }
        for (int i = 0; i < 4; i++) {
            require(DIGITS + "abcdefABCDEF", "in \\u hexadecimal character escape");
        }
    }

    private void literal(String word) throws IOException {
        for (String letter : word.split("")) {
            require(letter, "in literal " + word + " (expecting '" + letter + "')");
        }
    }

    private void number() throws IOException {
        String context = accept("-") ? "in numeric literal" : "looking for beginning of value";
        if (!accept("0")) {
            digits(context);
        }
        if (accept(".")) {
            digits("after decimal point in numeric literal");
        }
        if (accept("eE")) {
            accept("+-");
            digits("in exponent of numeric literal");
        }
    }

    private void digits(String context) throws IOException {
        require(DIGITS, context);
        skip(DIGITS);
    }

    private void skipSpace() {
        skip(" \t\r\n");
    }

    private void skip(String characters) {
        while (characters.indexOf(next()) >= 0) {
            position++;
        }
    }

    private boolean accept(String characters) {
        boolean found = characters.indexOf(next()) >= 0;
        position += found ? 1 : 0;
        return found;
    }

    private void require(String characters, String context) throws IOException {
        if (!accept(characters)) {
            throw error(context);
        }
    }

    /// The next byte; -1 at the end.
    private int next() {
        return position < text.length ? Byte.toUnsignedInt(text[position]) : -1;
    }

    private IOException error(String context) {
        if (next() < 0) {
            return new IOException("unexpected end of JSON input");
        }
        String quoted = GoText.quoted(Character.toString(next()));
        String shown =
                switch (next()) {
                    case '"' -> "\"";
                    case '\'' -> "\\'";
                    default -> quoted.substring(1, quoted.length() - 1);
                };
        return new IOException("invalid character '" + shown + "' " + context);
    }
}
