package io.leme.machinery.codec.syntax;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/// Replaces invalid Unicode in the text of a request by U+FFFD, as Go's decoder does in strings:
/// each byte that is not UTF-8, and the escape of a surrogate without its other half. Otherwise two
/// names that differ could have one key in the store.
public final class WellFormedJson {
    private static final byte[] REPLACEMENT = "\uFFFD".getBytes(StandardCharsets.UTF_8);
    private static final byte[] REPLACEMENT_DIGITS = "fffd".getBytes(StandardCharsets.US_ASCII);
    private static final int ESCAPE_BYTES = 6;
    private static final int DIGITS_START = 2;

    private WellFormedJson() {}

    /// @param text not changed
    /// @return the same array if there is nothing to replace
    public static byte[] of(byte[] text) {
        for (int i = 0; i < text.length; i++) {
            if (text[i] < 0 || (text[i] == '\\' && Character.isSurrogate(escaped(text, i)))) {
                return withoutLoneSurrogates(validUtf8(text));
            }
        }
        return text;
    }

    /// A copy in UTF-8.
    private static byte[] validUtf8(byte[] text) {
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(text);
        CharBuffer discarded = CharBuffer.allocate(1024);
        var out = new ByteArrayOutputStream(text.length);
        while (in.hasRemaining()) {
            int start = in.position();
            CoderResult result = decoder.decode(in, discarded.clear(), true);
            out.write(text, start, in.position() - start);
            if (result.isError()) {
                out.writeBytes(REPLACEMENT);
                in.position(in.position() + 1);
            }
        }
        return out.toByteArray();
    }

    /// @param text changed and returned
    private static byte[] withoutLoneSurrogates(byte[] text) {
        int at = 0;
        while (at < text.length) {
            char unit = escaped(text, at);
            if (!Character.isSurrogate(unit)) {
                at += text[at] == '\\' ? 2 : 1;
            } else if (Character.isSurrogatePair(unit, escaped(text, at + ESCAPE_BYTES))) {
                at += 2 * ESCAPE_BYTES;
            } else {
                System.arraycopy(
                        REPLACEMENT_DIGITS, 0, text, at + DIGITS_START, REPLACEMENT_DIGITS.length);
                at += ESCAPE_BYTES;
            }
        }
        return text;
    }

    /// The character of the hexadecimal escape at an index; 0 if none is there.
    private static char escaped(byte[] text, int start) {
        if (start + ESCAPE_BYTES > text.length || text[start] != '\\' || text[start + 1] != 'u') {
            return 0;
        }
        int unit = 0;
        for (int i = start + DIGITS_START; i < start + ESCAPE_BYTES; i++) {
            if (!HexFormat.isHexDigit(text[i])) {
                return 0;
            }
            unit = unit << 4 | HexFormat.fromHexDigit(text[i]);
        }
        return (char) unit;
    }
}
