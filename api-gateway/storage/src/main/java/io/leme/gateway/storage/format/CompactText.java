package io.leme.gateway.storage.format;

import io.leme.machinery.codec.schema.FieldSchema;
import io.leme.machinery.codec.schema.FieldType;
import io.leme.machinery.codec.schema.ObjectSchema;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// Checks in one pass that a text is JSON without white space, and has only fields of a schema. It
/// runs for every object that fills a cache, where a parser would take several times as long.
///
/// It may refuse an unusual text that is valid, which is then read as a tree.
final class CompactText {
    private static final FieldType ANYTHING = new FieldType.Anything();
    private static final int MAX_DEPTH = 200;
    private static final int MAX_DIGITS = 30;
    private static final int HEX_DIGITS = 4;

    /// What malformed UTF-8 is decoded to.
    private static final char MALFORMED = 0xFFFD;

    private static final String VERSION = "resourceVersion";

    /// The depth of the fields of `metadata`.
    private static final int VERSION_DEPTH = 2;

    private final byte[] text;
    private final CheckedParts known;
    private final CheckedParts checked;
    private int at;
    private boolean mayHaveVersion;

    enum Verdict {
        UNFIT,
        FITS,
        /// No object at the top of it, such as `metadata`, has a field `resourceVersion`.
        FITS_WITHOUT_VERSION
    }

    private CompactText(byte[] text, CheckedParts known) {
        this.text = text;
        this.known = known;
        this.checked = new CheckedParts(text);
    }

    /// Checks the texts of one schema, and skips what each has in common with the one before.
    ///
    /// Threads: any.
    static final class Series {
        private final FieldType type;
        private volatile CheckedParts last = new CheckedParts(new byte[0]);

        Series(ObjectSchema schema) {
            this.type = new FieldType.Structure(schema);
        }

        /// @param text not to be changed any more
        Verdict check(byte[] text) {
            var in = new CompactText(text, last);
            if (!in.value(type, 0) || in.at != text.length) {
                return Verdict.UNFIT;
            }
            if (in.checked.isWorthKeeping()) {
                last = in.checked;
            }
            return in.mayHaveVersion ? Verdict.FITS : Verdict.FITS_WITHOUT_VERSION;
        }
    }

    private boolean value(FieldType type, int depth) {
        if (depth > MAX_DEPTH) {
            return false;
        }
        if (peek() == '{' || peek() == '[') {
            int start = at;
            at += depth < VERSION_DEPTH ? 0 : known.lengthAt(text, at, type, depth);
            if (at == start && !container(type, depth + 1)) {
                return false;
            }
            checked.add(start, at, type, depth);
            return true;
        }
        boolean mayBeScalar =
                type instanceof FieldType.Scalar || type instanceof FieldType.Anything;
        return switch (peek()) {
            case 'n' -> word("null");
            case '"' -> mayBeScalar && string();
            case 't' -> mayBeScalar && word("true");
            case 'f' -> mayBeScalar && word("false");
            default -> mayBeScalar && number();
        };
    }

    private boolean container(FieldType type, int depth) {
        if (text[at++] == '{') {
            return members(type, depth);
        }
        return type instanceof FieldType.ListOf(FieldType element)
                ? elements(element, depth)
                : type instanceof FieldType.Anything && elements(type, depth);
    }

    private boolean members(FieldType type, int depth) {
        if (type instanceof FieldType.Scalar || type instanceof FieldType.ListOf) {
            return false;
        }
        if (take('}')) {
            return true;
        }
        do {
            int start = at;
            FieldType member = string() ? memberType(type, start + 1, at - 1) : null;
            if (member != null && depth == VERSION_DEPTH) {
                String name =
                        new String(text, start + 1, at - start - 2, StandardCharsets.ISO_8859_1);
                mayHaveVersion |= name.equals(VERSION) || name.contains("\\");
            }
            if (member == null || !take(':') || !value(member, depth)) {
                return false;
            }
        } while (take(','));
        return take('}');
    }

    /// Null if the name between the two positions is that of an unknown field.
    private @Nullable FieldType memberType(FieldType container, int from, int to) {
        if (!(container instanceof FieldType.Structure(ObjectSchema schema))) {
            return container instanceof FieldType.MapOf(FieldType element) ? element : container;
        }
        String name = new String(text, from, to - from, StandardCharsets.ISO_8859_1);
        FieldSchema field = schema.field(name);
        if (field != null) {
            return field.type();
        }
        return UnknownFields.isUnknown(name, schema) ? null : ANYTHING;
    }

    private boolean elements(FieldType type, int depth) {
        if (take(']')) {
            return true;
        }
        do {
            if (!value(type, depth)) {
                return false;
            }
        } while (take(','));
        return take(']');
    }

    private boolean string() {
        if (!take('"')) {
            return false;
        }
        do {
            int end = at;
            // The bytes outside of ASCII are negative.
            while (end < text.length && text[end] >= ' ' && text[end] != '"' && text[end] != '\\') {
                end++;
            }
            at = end;
            if (take('"')) {
                return true;
            }
        } while (take('\\') ? escape() : otherCharacters());
        return false;
    }

    private boolean escape() {
        if (!take('u')) {
            return takeAny("\"\\/bfnrt");
        }
        for (int i = 0; i < HEX_DIGITS; i++) {
            if (!takeAny("0123456789abcdefABCDEF")) {
                return false;
            }
        }
        return true;
    }

    /// Takes characters outside of ASCII.
    private boolean otherCharacters() {
        int start = at;
        while (peek() < 0) {
            at++;
        }
        String decoded = new String(text, start, at - start, StandardCharsets.UTF_8);
        return at > start && decoded.indexOf(MALFORMED) < 0;
    }

    private boolean number() {
        take('-');
        if (!(take('0') || digits()) || (take('.') && !digits())) {
            return false;
        }
        if (!takeAny("eE")) {
            return true;
        }
        takeAny("+-");
        return digits();
    }

    private boolean digits() {
        int start = at;
        while (peek() >= '0' && peek() <= '9') {
            at++;
        }
        return at > start && at - start <= MAX_DIGITS;
    }

    private boolean word(String expected) {
        for (int i = 0; i < expected.length(); i++) {
            if (!take(expected.charAt(i))) {
                return false;
            }
        }
        return true;
    }

    private boolean takeAny(String allowed) {
        return allowed.indexOf(peek()) >= 0 && take(peek());
    }

    private boolean take(int expected) {
        boolean found = peek() == expected;
        if (found) {
            at++;
        }
        return found;
    }

    /// 0 at the end.
    private int peek() {
        return at < text.length ? text[at] : 0;
    }
}
