package io.leme.machinery.codec.syntax;

import java.util.Arrays;

/// Recognizes a JSON object that would be written back byte for byte after it was parsed, so that
/// it can be used as text without being parsed. Go clients nearly always send such bodies.
///
/// It accepts a subset that is easy to check: ASCII without white space, only the short escapes,
/// integers that fit a `long`, little nesting, and no field twice.
public final class CanonicalJson {
    private static final int MAX_DEPTH = 64;
    private static final int MAX_DIGITS = 18;
    private static final int REFUSED = -1;

    private final byte[] text;

    /// Hashes of the field names of the open objects.
    private int[] names = new int[64];

    private int nameCount;

    private CanonicalJson(byte[] text) {
        this.text = text;
    }

    /// False says nothing about whether the text is valid.
    public static boolean isObject(byte[] text) {
        var json = new CanonicalJson(text);
        return json.byteAt(0) == '{' && json.value(0, 0) == text.length;
    }

    /// Like the other readers, returns the position behind what it has read, or [#REFUSED].
    private int value(int start, int depth) {
        return switch (byteAt(start)) {
            case '"' -> string(start);
            case '{' -> depth < MAX_DEPTH ? object(start, depth + 1) : REFUSED;
            case '[' -> depth < MAX_DEPTH ? array(start, depth + 1) : REFUSED;
            case 't' -> word(start, "true");
            case 'f' -> word(start, "false");
            case 'n' -> word(start, "null");
            case '0' -> start + 1;
            case '-' -> digits(start + 1);
            default -> digits(start);
        };
    }

    private int object(int start, int depth) {
        if (byteAt(start + 1) == '}') {
            return start + 2;
        }
        int firstName = nameCount;
        int at = start;
        do {
            int colon = byteAt(at + 1) == '"' ? string(at + 1) : REFUSED;
            if (byteAt(colon) != ':') {
                return REFUSED;
            }
            pushName(at + 1, colon);
            at = value(colon + 1, depth);
        } while (byteAt(at) == ',');
        return byteAt(at) == '}' && popDistinctNames(firstName) ? at + 1 : REFUSED;
    }

    private int array(int start, int depth) {
        if (byteAt(start + 1) == ']') {
            return start + 2;
        }
        int at = start;
        do {
            at = value(at + 1, depth);
        } while (byteAt(at) == ',');
        return byteAt(at) == ']' ? at + 1 : REFUSED;
    }

    private int string(int start) {
        for (int at = start + 1; at < text.length; at++) {
            byte next = text[at];
            if (next == '"') {
                return at + 1;
            }
            // Bytes beyond ASCII are negative.
            if (next < ' ' || (next == '\\' && "\"\\bfnrt".indexOf(byteAt(++at)) < 0)) {
                break;
            }
        }
        return REFUSED;
    }

    private int digits(int start) {
        int at = start;
        while (byteAt(at) >= '0' && byteAt(at) <= '9') {
            at++;
        }
        return at == start || at - start > MAX_DIGITS || byteAt(start) == '0' ? REFUSED : at;
    }

    private int word(int start, String word) {
        for (int i = 0; i < word.length(); i++) {
            if (byteAt(start + i) != word.charAt(i)) {
                return REFUSED;
            }
        }
        return start + word.length();
    }

    private void pushName(int from, int to) {
        int hash = 0;
        for (int i = from; i < to; i++) {
            hash = hash * 0x01000193 + text[i];
        }
        if (nameCount == names.length) {
            names = Arrays.copyOf(names, 2 * nameCount);
        }
        names[nameCount++] = hash;
    }

    /// Different names with one hash count as equal, and the text is parsed.
    private boolean popDistinctNames(int first) {
        Arrays.sort(names, first, nameCount);
        for (int i = first + 1; i < nameCount; i++) {
            if (names[i] == names[i - 1]) {
                return false;
            }
        }
        nameCount = first;
        return true;
    }

    /// 0 outside the text, and so at [#REFUSED].
    private byte byteAt(int position) {
        return position >= 0 && position < text.length ? text[position] : 0;
    }
}
