package io.leme.launcher.terminal.top;

import io.leme.common.cli.Printable;
import java.util.Locale;

/// Fits figures and names into columns.
public final class TopCells {
    private static final String UNITS = "kMGTPE";
    private static final String GAP = "..";

    /// Characters from here on may take two columns.
    private static final int FIRST_WIDE = 0x1100;

    private TopCells() {}

    /// At most four characters, with decimal units: `0.4`, `12`, `3.4k`, `120M`. Zero is a dash.
    public static String figure(double value, boolean whole) {
        if (value == 0) {
            return "-";
        }
        double scaled = value;
        int unit = -1;
        while (scaled >= 999.5) {
            scaled /= 1000;
            unit++;
        }
        boolean fraction = scaled < 9.95 && (unit >= 0 || !whole);
        return String.format(Locale.ROOT, fraction ? "%.1f" : "%.0f", scaled)
                + (unit < 0 ? "" : UNITS.substring(unit, unit + 1));
    }

    /// A printable text that fits, without its middle if need be: names that begin alike differ at
    /// their end.
    static String fitted(String raw, int columns) {
        String text = Printable.of(raw);
        if (width(text) <= columns) {
            return text;
        }
        int room = Math.max(0, columns - GAP.length());
        String head = start(text, room / 2);
        String reversed = new StringBuilder(text).reverse().toString();
        return head + GAP + new StringBuilder(start(reversed, room - width(head))).reverse();
    }

    /// The beginning of a printable text.
    static String start(String text, int columns) {
        int end = 0;
        int used = 0;
        while (end < text.length() && used + width(text.codePointAt(end)) <= columns) {
            used += width(text.codePointAt(end));
            end = text.offsetByCodePoints(end, 1);
        }
        return text.substring(0, end);
    }

    static int width(String text) {
        return text.codePoints().map(TopCells::width).sum();
    }

    private static int width(int character) {
        return character < FIRST_WIDE ? 1 : 2;
    }
}
