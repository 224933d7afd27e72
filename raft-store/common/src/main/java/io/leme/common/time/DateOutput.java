package io.leme.common.time;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A time with the English name of its month, as `date`, `date -R` and `git log` print it.
record DateOutput(LocalDateTime time, ZoneId zone) {
    private static final Pattern FORMS =
            Pattern.compile(
                    "(?:(?<weekday>mon|tue|wed|thu|fri|sat|sun)[a-z]*(?<comma>,)? )?"
                            + "(?<day>[a-z]{3,9} \\d\\d?|\\d\\d? [a-z]{3,9}),?"
                            + "(?: (?<early>\\d{4}),?)?"
                            + " (?<clock>\\d\\d?:\\d\\d(?::\\d\\d)?)(?<half> [ap]m)?"
                            + "(?: (?<middle>\\d{4}))?(?: (?<zone>[a-z+-][\\w/:+-]*))?"
                            + "(?: (?<late>\\d{4}))?",
                    Pattern.CASE_INSENSITIVE);

    /// Empty if the words have another form.
    ///
    /// @throws DateTimeException if there is no such time, or it is on another day of the week
    static Optional<DateOutput> parse(String words, ZoneId local) {
        Matcher parts = FORMS.matcher(words);
        if (!parts.matches()) {
            return Optional.empty();
        }
        List<String> years =
                Stream.of("early", "middle", "late")
                        .map(parts::group)
                        .filter(Objects::nonNull)
                        .toList();
        if (years.size() != 1) {
            throw new DateTimeException("it needs one year");
        }
        var date =
                LocalDate.parse(
                        parts.group("day") + " " + years.getFirst(),
                        format("[MMMM d][MMM d][d MMMM][d MMM] uuuu"));
        String weekday = Objects.requireNonNullElse(parts.group("weekday"), "");
        if (!date.getDayOfWeek().name().startsWith(weekday.toUpperCase(Locale.ROOT))) {
            throw new DateTimeException(date + " is a " + format("EEEE").format(date));
        }
        String half = Objects.requireNonNullElse(parts.group("half"), "");
        LocalDateTime time =
                date.atTime(
                        LocalTime.parse(
                                parts.group("clock") + half,
                                format(half.isEmpty() ? "H:mm[:ss]" : "h:mm[:ss] a")));
        return Optional.of(new DateOutput(time, zoneOf(parts, time, local)));
    }

    /// A comma marks the form of mail and HTTP, whose `GMT` does not depend on `TZ`.
    private static ZoneId zoneOf(Matcher parts, LocalDateTime time, ZoneId local) {
        String name = parts.group("zone");
        if (name == null) {
            return local;
        }
        return parts.group("comma") == null
                ? ZoneNames.printed(name, time, local)
                : ZoneNames.typed(name, time, local);
    }

    private static DateTimeFormatter format(String pattern) {
        return new DateTimeFormatterBuilder()
                .parseCaseInsensitive()
                .appendPattern(pattern)
                .toFormatter(Locale.US)
                .withResolverStyle(ResolverStyle.STRICT);
    }
}
