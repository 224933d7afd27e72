package io.leme.common.cli;

import java.util.HexFormat;
import java.util.regex.Pattern;

/// Escapes control characters, so that a terminal displays them instead of interpreting them.
public final class Printable {
    private static final Pattern FALSE_BLANK = Pattern.compile("[\\p{Zs}&&[^ ]]");

    private Printable() {}

    /// One line, with escapes for control characters and for those that reorder or hide text.
    public static String of(String text) {
        return escaped(text, false);
    }

    /// For a message that may quote what was typed. It keeps its lines, and has escapes also for
    /// the characters that look like a blank.
    public static String message(String text) {
        return FALSE_BLANK
                .matcher(escaped(text, true))
                .replaceAll(each -> "\\\\u" + HexFormat.of().toHexDigits(each.group().charAt(0)));
    }

    /// For a text in JSON, which means the same afterwards.
    public static String json(String text) {
        return escaped(text, true);
    }

    private static String escaped(String text, boolean keepsLines) {
        if (text.codePoints().noneMatch(Printable::isUnsafe)) {
            return text;
        }
        var escaped = new StringBuilder();
        text.codePoints()
                .forEach(each -> {
                    if (!isUnsafe(each) || (keepsLines && each == '\n')) {
                        escaped.appendCodePoint(each);
                    } else if (each == '\n' || each == '\t') {
                        escaped.append(each == '\n' ? "\\n" : "\\t");
                    } else {
                        for (char unit : Character.toChars(each)) {
                            escaped.append("\\u").append(HexFormat.of().toHexDigits(unit));
                        }
                    }
                });
        return escaped.toString();
    }

    public static boolean isUnsafe(int character) {
        int type = Character.getType(character);
        return type == Character.CONTROL
                || type == Character.FORMAT
                || type == Character.LINE_SEPARATOR
                || type == Character.PARAGRAPH_SEPARATOR;
    }
}
