package io.leme.launcher.terminal.key;

import io.leme.client.kv.ByteSequence;
import io.leme.common.cli.Printable;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Keys and values as text, with `\xNN` for each byte that is not part of a printable character.
public final class EscapedBytes {
    private static final Pattern ESCAPE = Pattern.compile("\\\\x(\\p{XDigit}{2})");
    private static final HexFormat HEX = HexFormat.of().withPrefix("\\x");

    private EscapedBytes() {}

    /// The inverse of [#key].
    public static ByteSequence parse(String typed) {
        String bytes =
                new String(typed.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
        return ByteSequence.wrap(
                ESCAPE.matcher(bytes)
                        .replaceAll(each ->
                                Matcher.quoteReplacement(
                                        Character.toString(HexFormat.fromHexDigits(each.group(1)))))
                        .getBytes(StandardCharsets.ISO_8859_1));
    }

    public static String key(ByteSequence key) {
        return escaped(key, "");
    }

    /// Keeps line feeds and tabs, for which [Printable] has shorter escapes.
    public static String value(ByteSequence value) {
        return escaped(value, "\n\t");
    }

    private static String escaped(ByteSequence bytes, String kept) {
        var text = new StringBuilder();
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer input = ByteBuffer.wrap(bytes.array());
        CharBuffer valid = CharBuffer.allocate(bytes.size());
        while (input.hasRemaining()) {
            boolean malformed = decoder.decode(input, valid.clear(), true).isError();
            // Text that looks like an escape gets one for its backslash.
            for (int each :
                    ESCAPE.matcher(valid.flip()).replaceAll("\\\\x5cx$1").codePoints().toArray()) {
                if (Printable.isUnsafe(each) && kept.indexOf(each) < 0) {
                    HEX.formatHex(text, Character.toString(each).getBytes(StandardCharsets.UTF_8));
                } else {
                    text.appendCodePoint(each);
                }
            }
            if (malformed) {
                HEX.formatHex(text, new byte[] {input.get()});
            }
        }
        return text.toString();
    }
}
