package io.leme.machinery.codec.text;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.leme.machinery.codec.syntax.JsonParsers;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.math.BigInteger;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A position in a JSON text. Unlike a parser, it can begin anywhere, skips values without checking
/// them, and leaves strings in place. Broken text that it notices is an InternalError.
///
/// Threads: one.
public final class JsonCursor {
    private static final VarHandle WORDS =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long ONES = 0x0101010101010101L;
    private static final JsonParsers PARSERS = new JsonParsers();

    private final byte[] text;
    private int at;
    private @Nullable ContainerEnds ends;

    /// The UTF-8 of the last string: a part of the text, or a copy if it had escapes.
    private byte[] string;

    private int stringFrom;
    private int stringTo;

    public JsonCursor(byte[] text, int position) {
        this.text = text;
        this.string = text;
        this.at = position;
    }

    public byte[] text() {
        return text;
    }

    public int position() {
        return at;
    }

    public void moveTo(int position) {
        at = position;
    }

    /// The first byte of the next token.
    public byte peek() {
        for (; at < text.length; at++) {
            if (text[at] > ' ') {
                return text[at];
            }
        }
        throw broken();
    }

    /// Enters the next value if it begins with the bracket, and skips it otherwise.
    public boolean enter(char bracket) {
        if (peek() != bracket) {
            skip();
            return false;
        }
        at++;
        return true;
    }

    /// Moves to the next element; at the end, leaves the array.
    public boolean nextElement() {
        byte next = peek();
        boolean ended = next == ']' || next == '}';
        if (ended || next == ',') {
            at++;
        }
        return !ended;
    }

    /// Reads the next name as the last string, and moves to its value; at the end, leaves the
    /// object.
    public boolean nextField() {
        if (!nextElement()) {
            return false;
        }
        readString();
        if (peek() != ':') {
            throw broken();
        }
        at++;
        return true;
    }

    /// Moves from an object to the value of one of its fields; false if there is none.
    public boolean find(String name) {
        if (enter('{')) {
            byte[] wanted = name.getBytes(StandardCharsets.UTF_8);
            while (nextField()) {
                if (stringEquals(wanted)) {
                    return true;
                }
                skip();
            }
        }
        return false;
    }

    public void readString() {
        if (peek() != '"') {
            throw broken();
        }
        int start = at;
        int end = quoteOrEscape(start + 1);
        if (text[end] == '"') {
            string = text;
            stringFrom = start + 1;
            stringTo = end;
            at = end + 1;
        } else {
            at = stringEnd(end);
            string = parsed(start).asText().getBytes(StandardCharsets.UTF_8);
            stringFrom = 0;
            stringTo = string.length;
        }
    }

    public String string() {
        return new String(string, stringFrom, stringLength(), StandardCharsets.UTF_8);
    }

    public int stringLength() {
        return stringTo - stringFrom;
    }

    public void copyString(byte[] target, int offset) {
        System.arraycopy(string, stringFrom, target, offset, stringLength());
    }

    public boolean stringEquals(byte[] other) {
        return other.length == stringLength()
                && Arrays.equals(string, stringFrom, stringTo, other, 0, other.length);
    }

    public int stringHash() {
        return hash(string, stringFrom, stringTo);
    }

    /// A hash that is just good enough to tell the field names of a structure apart.
    public static int hash(byte[] bytes, int from, int to) {
        return from == to ? 0 : (bytes[from] * 31 + bytes[to - 1]) * 7 + to - from;
    }

    /// Reads a value; an object or an array is skipped, and is a missing node.
    public JsonNode scalar() {
        byte first = peek();
        if (first == '"') {
            readString();
            return TextNode.valueOf(string());
        }
        int start = at;
        skip();
        return switch (first) {
            case 't', 'f' -> BooleanNode.valueOf(first == 't');
            case 'n' -> NullNode.getInstance();
            case '{', '[' -> MissingNode.getInstance();
            default -> number(start);
        };
    }

    /// Moves behind the next value.
    public void skip() {
        switch (peek()) {
            case '"' -> at = stringEnd(at + 1);
            case '{', '[' -> at = containerEnd();
            default -> {
                do {
                    at++;
                } while (at < text.length && !endsScalar(text[at]));
            }
        }
    }

    private static boolean endsScalar(byte next) {
        return next == ',' || next == '}' || next == ']' || next <= ' ';
    }

    private JsonNode number(int start) {
        int value = 0;
        for (int i = start; i < at; i++) {
            if (text[i] < '0' || text[i] > '9' || value >= Integer.MAX_VALUE / 10) {
                return parsed(start);
            }
            value = value * 10 + text[i] - '0';
        }
        return IntNode.valueOf(value);
    }

    private JsonNode parsed(int start) {
        try (JsonParser parser = PARSERS.of(text, start, at - start)) {
            if (parser.nextToken() == JsonToken.VALUE_STRING) {
                return TextNode.valueOf(parser.getText());
            }
            return switch (parser.getNumberValue()) {
                case Integer small -> IntNode.valueOf(small);
                case Long large -> LongNode.valueOf(large);
                case BigInteger huge -> JsonNodeFactory.instance.numberNode(huge);
                case Number fraction -> JsonNodeFactory.instance.numberNode(fraction.doubleValue());
            };
        } catch (IOException invalid) {
            throw broken();
        }
    }

    private int containerEnd() {
        if (ends == null) {
            ends = new ContainerEnds();
        }
        int known = ends.find(at);
        return known < 0 ? scanContainer(ends) : known;
    }

    private int scanContainer(ContainerEnds found) {
        int depth = 0;
        int i = at;
        while (i < text.length) {
            byte next = text[i++];
            if (next == '"') {
                i = stringEnd(i);
            } else if (next == '{' || next == '[') {
                found.opened(depth++, i - 1);
            } else if (next == '}' || next == ']') {
                found.closed(--depth, i);
                if (depth == 0) {
                    return i;
                }
            }
        }
        throw broken();
    }

    /// The position behind the string whose content begins here.
    int stringEnd(int from) {
        int i = quoteOrEscape(from);
        while (text[i] != '"') {
            i = quoteOrEscape(i + 2);
        }
        return i + 1;
    }

    /// Looks at eight bytes at once, because most of a text is strings.
    private int quoteOrEscape(int from) {
        int i = from;
        for (; i <= text.length - Long.BYTES; i += Long.BYTES) {
            long word = (long) WORDS.get(text, i);
            long found = zeroBytes(word ^ (ONES * '"')) | zeroBytes(word ^ (ONES * '\\'));
            if (found != 0) {
                return i + Long.numberOfTrailingZeros(found) / Byte.SIZE;
            }
        }
        for (; i < text.length; i++) {
            if (text[i] == '"' || text[i] == '\\') {
                return i;
            }
        }
        throw broken();
    }

    /// The lowest bit of the result is in the first byte that is zero.
    private static long zeroBytes(long word) {
        return (word - ONES) & ~word & (ONES << 7);
    }

    ApiException broken() {
        return ApiErrors.internal("a stored value is not an object: invalid JSON at byte " + at);
    }

    /// The end offsets of some long objects and arrays of a text, so that a reader that skips a
    /// value, and later looks into it, does not scan its parts again.
    ///
    /// Threads: one.
    static final class ContainerEnds {
        private static final int MOST = 16;
        private static final int DEEPEST = 3;
        private static final int SHORTEST_BYTES = 128;

        private final int[] openAt = new int[DEEPEST];
        private final int[] starts = new int[MOST];
        private final int[] ends = new int[MOST];
        private int count;

        /// The position behind the container that begins here; -1 if it is not known.
        int find(int start) {
            for (int i = 0; i < count; i++) {
                if (starts[i] == start) {
                    return ends[i];
                }
            }
            return -1;
        }

        void opened(int depth, int start) {
            if (depth < DEEPEST) {
                openAt[depth] = start;
            }
        }

        void closed(int depth, int end) {
            if (depth < DEEPEST && count < MOST && end - openAt[depth] >= SHORTEST_BYTES) {
                starts[count] = openAt[depth];
                ends[count++] = end;
            }
        }
    }
}
