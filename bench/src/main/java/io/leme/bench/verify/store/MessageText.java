package io.leme.bench.verify.store;

import java.util.regex.Pattern;

/// Formats messages for reports: on one line, and without the padding of large values.
final class MessageText {
    private static final Pattern PADDING = Pattern.compile("\\.{4,}");
    private static final Pattern BLANKS = Pattern.compile("\\s+");

    private MessageText() {}

    static String of(Object message) {
        String shortened = PADDING.matcher(message.toString()).replaceAll("...");
        return BLANKS.matcher(shortened).replaceAll(" ").strip();
    }
}
