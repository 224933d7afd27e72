package io.leme.machinery.codec;

import io.leme.machinery.codec.syntax.TreeMeter;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/// Estimates from a text the memory that a write needs for it, at the rates of [TreeMeter].
public final class TreeCost {
    private static final VarHandle WORDS =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long ONES = 0x0101010101010101L;
    private static final long LOW_BITS = 0x7f * ONES;

    /// In a longer text, strings with commas and brackets could count for many megabytes.
    private static final int SHORT_TEXT_BYTES = 64 * 1024;

    private TreeCost() {}

    /// At least [#ofJson], and many times as fast, because it does not skip strings.
    public static long atMostOfJson(byte[] text) {
        if (text.length > SHORT_TEXT_BYTES) {
            return ofJson(text);
        }
        // The last bytes are not looked at.
        int marks = Long.BYTES;
        for (int i = 0; i <= text.length - Long.BYTES; i += Long.BYTES) {
            long word = (long) WORDS.get(text, i);
            // The two opening brackets differ in one bit.
            marks += Long.bitCount(matches(word, ',') | matches(word | (ONES * ('{' - '[')), '{'));
        }
        return (long) marks * Math.max(TreeMeter.VALUE_BYTES, TreeMeter.OBJECT_BYTES);
    }

    /// One bit for each byte of a word that is this character.
    private static long matches(long word, char wanted) {
        long other = word ^ (ONES * wanted);
        return ~(((other & LOW_BITS) + LOW_BITS) | other | LOW_BITS);
    }

    /// The trees of a stored object, which has its defaults and managed fields already.
    public static long ofJson(byte[] text) {
        return count(text, 0);
    }

    /// The trees of the JSON in a request. Counts without parsing; the text need not be valid.
    public static long ofRequestJson(byte[] text) {
        return count(text, TreeMeter.ELEMENT_BYTES);
    }

    /// The copies of a text of this length.
    public static long ofText(long bytes) {
        return TreeMeter.TEXT_BYTES * bytes;
    }

    private static long count(byte[] text, int elementBytes) {
        long bytes = 0;
        byte last = ':';
        for (int i = 0; i < text.length; i++) {
            byte next = text[i];
            switch (next) {
                case '"' -> i = endOfString(text, i);
                case '{' -> bytes += last == ':' ? 0 : elementBytes;
                case ',', '[' -> bytes += TreeMeter.VALUE_BYTES;
                default -> {}
            }
            // An object gets its hash table with its first field.
            if (last == '{' && next == '"') {
                bytes += TreeMeter.OBJECT_BYTES;
            }
            last = next > ' ' ? next : last;
        }
        return bytes;
    }

    private static int endOfString(byte[] text, int start) {
        int end = start + 1;
        while (end < text.length && text[end] != '"') {
            end += text[end] == '\\' ? 2 : 1;
        }
        return end;
    }
}
