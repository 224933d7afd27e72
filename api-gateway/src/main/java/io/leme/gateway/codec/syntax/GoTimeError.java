package io.leme.gateway.codec.syntax;

import io.leme.gateway.meta.status.GoText;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The error of Go's `time.Parse`, which names the first part of the layout that a text lacks.
public final class GoTimeError {
    private static final String MICROSECONDS = ".000000";
    private static final List<Part> PARTS =
            List.of(
                    new Part("2006", "\\d{4}"),
                    new Part("-", "-"),
                    new Part("01", "\\d\\d"),
                    new Part("-", "-"),
                    new Part("02", "\\d\\d"),
                    new Part("T", "T"),
                    new Part("15", "\\d\\d"),
                    new Part(":", ":"),
                    new Part("04", "\\d\\d"),
                    new Part(":", ":"),
                    new Part("05", "\\d\\d"),
                    new Part(MICROSECONDS, "\\.\\d+"),
                    new Part("Z07:00", "Z|[+-]\\d\\d:\\d\\d"));

    private record Part(String layout, String pattern) {}

    private GoTimeError() {}

    /// @param text no time of RFC 3339
    /// @param micro whether the layout has microseconds
    public static String of(String text, boolean micro) {
        String start = "parsing time " + GoText.quoted(text);
        String rest = text;
        for (Part part : PARTS) {
            Matcher found = Pattern.compile(part.pattern()).matcher(rest);
            if (found.lookingAt()) {
                rest = rest.substring(found.end());
            } else if (micro || !part.layout().equals(MICROSECONDS)) {
                return "%s as \"2006-01-02T15:04:05%sZ07:00\": cannot parse %s as \"%s\""
                        .formatted(
                                start,
                                micro ? MICROSECONDS : "",
                                GoText.quoted(rest),
                                part.layout());
            }
        }
        return start + (rest.isEmpty() ? ": out of range" : ": extra text: " + GoText.quoted(rest));
    }
}
