package io.leme.gateway.codec;

/// Estimates the memory that a write needs for an object, beyond its text: all trees that are made
/// of it, with their defaults and managed fields.
public final class TreeCost {
    private static final int OBJECT_BYTES = 1500;
    private static final int VALUE_BYTES = 300;

    private TreeCost() {}

    /// Counts without parsing; the text need not be valid.
    public static long ofJson(byte[] text) {
        long bytes = 0;
        boolean inString = false;
        for (int i = 0; i < text.length; i++) {
            byte next = text[i];
            if (next == '"') {
                inString = !inString;
            } else if (inString) {
                i += next == '\\' ? 1 : 0;
            } else if (next == '{') {
                bytes += OBJECT_BYTES;
            } else if (next == ',' || next == '[') {
                bytes += VALUE_BYTES;
            }
        }
        return bytes;
    }

    /// The copies of a text of this length: as strings, for the store, and in the response.
    public static long ofText(long bytes) {
        return 8 * bytes;
    }
}
