package io.leme.launcher.terminal.text;

import java.util.HexFormat;

/// Escapes control characters, so that a terminal displays them instead of interpreting them.
public final class Printable {
    private Printable() {}

    /// One line, with escapes for control characters and for those that reorder or hide text.
    public static String of(String text) {
        return escaped(text, false);
    }

    /// For a text in JSON, which means the same afterwards.
    static String json(String text) {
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
