package io.leme.machinery.codec;

import io.leme.machinery.codec.compact.IndirectText;
import io.leme.machinery.codec.text.JsonCursor;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Adds the resourceVersion to the JSON text of a stored object, which does not contain it. It is
/// inserted as the first field of `metadata`, without parsing the rest.
final class StoredJson {
    private static final byte[] KIND = ascii("{\"kind\":\"");
    private static final byte[] API_VERSION = ascii("\",\"apiVersion\":\"");
    private static final byte[] METADATA = ascii("\",\"metadata\":{\"");
    private static final byte[] VERSION = ascii("\"resourceVersion\":\"");
    private static final byte[] VERSION_END = ascii("\",");

    private StoredJson() {}

    /// The text with its version; null when it does not begin like objects that the gateway writes,
    /// and has to be parsed.
    static byte @Nullable [] withVersion(byte[] stored, long version) {
        int at = metadataOffset(stored);
        if (at < 0 || stored[stored.length - 1] != '}') {
            return null;
        }
        byte[] digits = ascii(Long.toString(version));
        int added = VERSION.length + digits.length + VERSION_END.length;
        byte[] text = Arrays.copyOf(stored, stored.length + added);
        int next = put(VERSION, text, at);
        next = put(digits, text, next);
        next = put(VERSION_END, text, next);
        System.arraycopy(stored, at, text, next, stored.length - at);
        return text;
    }

    /// Replaces the version in a text that [#withVersion] returned; null for any other text.
    static byte @Nullable [] withOtherVersion(byte[] text, long old, long version) {
        int at = metadataOffset(text);
        byte[] front = ascii("\"resourceVersion\":\"" + old + "\",");
        if (at < 0 || !isAt(front, text, at)) {
            return null;
        }
        byte[] stored = new byte[text.length - front.length];
        System.arraycopy(text, 0, stored, 0, at);
        System.arraycopy(text, at + front.length, stored, at, stored.length - at);
        return withVersion(stored, version);
    }

    /// The text of an object at another version, which [#withOtherVersion] can make.
    ///
    /// @param length of the result
    record OtherVersion(IndirectText original, long old, long version, int length)
            implements IndirectText {
        @Override
        public byte[] read() {
            return Objects.requireNonNull(withOtherVersion(original.read(), old, version));
        }

        @Override
        public byte[] labels() {
            return original.labels();
        }

        @Override
        public int heldBytes() {
            return original.heldBytes();
        }
    }

    /// Replaces the `apiVersion`; null when the text has none.
    static byte @Nullable [] withApiVersion(byte[] text, String apiVersion) {
        var cursor = new JsonCursor(text, 0);
        if (!cursor.find("apiVersion")) {
            return null;
        }
        int from = cursor.position();
        cursor.skip();
        int rest = text.length - cursor.position();
        byte[] value = ascii('"' + apiVersion + '"');
        byte[] changed = Arrays.copyOf(text, from + value.length + rest);
        System.arraycopy(text, cursor.position(), changed, put(value, changed, from), rest);
        return changed;
    }

    /// Offset of the first field of `metadata`; -1 when the text does not begin as expected or
    /// `metadata` is empty.
    private static int metadataOffset(byte[] text) {
        if (!isAt(KIND, text, 0)) {
            return -1;
        }
        int kindEnd = quoteOffset(text, KIND.length);
        if (kindEnd < 0 || !isAt(API_VERSION, text, kindEnd)) {
            return -1;
        }
        int versionEnd = quoteOffset(text, kindEnd + API_VERSION.length);
        if (versionEnd < 0 || !isAt(METADATA, text, versionEnd)) {
            return -1;
        }
        return versionEnd + METADATA.length - 1;
    }

    private static int quoteOffset(byte[] text, int from) {
        for (int i = from; i < text.length; i++) {
            if (text[i] == '"') {
                return i;
            }
        }
        return -1;
    }

    private static boolean isAt(byte[] part, byte[] text, int at) {
        return at + part.length <= text.length
                && Arrays.equals(part, 0, part.length, text, at, at + part.length);
    }

    private static int put(byte[] part, byte[] text, int at) {
        System.arraycopy(part, 0, text, at, part.length);
        return at + part.length;
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
