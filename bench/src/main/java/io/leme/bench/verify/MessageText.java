package io.leme.bench.verify;

import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Formats messages for reports: on one line, and without the padding of large values.
public final class MessageText {
    private static final Pattern PADDING = Pattern.compile("\\.{4,}");
    private static final Pattern BLANKS = Pattern.compile("\\s+");

    private MessageText() {}

    public static String of(Object message) {
        String shortened = PADDING.matcher(message.toString()).replaceAll("...");
        return BLANKS.matcher(shortened).replaceAll(" ").strip();
    }

    /// Like `String.format`. Texts and numbers stay as they are, and other values are messages.
    public static String format(String format, Object... values) {
        Stream<Object> shown =
                Stream.of(values)
                        .map(it -> it instanceof String || it instanceof Number ? it : of(it));
        return String.format(Locale.ROOT, format, shown.toArray());
    }
}
