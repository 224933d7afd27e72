package io.leme.common.time;

import io.leme.common.syntax.GoDuration;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads a moment in the forms that people type: `now`, `10m`, `2h30m ago`, `1d`, `14:05`,
/// `14:05:30.250`, `yesterday 14:05`, `2026-12-26`, `2026-12-26 14:05`, and RFC 3339.
///
/// A time is in the local zone, unless a zone follows it: `14:05Z`, `14:05+02:00`, `14:05 UTC`,
/// `14:05 Europe/Berlin`. A time without a day is its latest occurrence, so one that has not come
/// yet today is yesterday's. A date without a time is its start, and `1d` is 24 hours.
public final class HumanTime {
    /// For the help of a flag.
    public static final String EXAMPLES =
            "14:05, 'yesterday 14:05', '2026-12-26 14:05:30', 2026-12-26T14:05:00Z, 10m, now";

    private static final Pattern AGO = Pattern.compile("(?:(\\d{1,5})d)?([\\d.]\\S*)?(?: ago)?");
    private static final Pattern DATE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");
    private static final Pattern TIME =
            Pattern.compile(
                    "(?:(?<day>today|yesterday|\\d{4}-\\d\\d-\\d\\d)[ T])?"
                            + "(?<hour>\\d\\d?)(?<rest>:\\d\\d(?::\\d\\d(?:\\.\\d{1,9})?)?)"
                            + " ?(?<zone>[+-][\\d:]+|[a-z][\\w/+-]*)?",
                    Pattern.CASE_INSENSITIVE);
    private static final DateTimeFormatter WRITTEN =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSXXX", Locale.ROOT);

    private HumanTime() {}

    /// @param now the present time
    /// @param zone the local zone
    /// @throws IllegalArgumentException if the text is no time, or a local time that a change of
    ///   daylight saving time has skipped or repeated. The message quotes the text and says what to
    ///   type instead.
    public static Instant parse(String text, Instant now, ZoneId zone) {
        String words = text.strip().replaceAll("\\s+", " ");
        try {
            if (words.equalsIgnoreCase("now")) {
                return now;
            }
            if (DATE.matcher(words).matches()) {
                return LocalDate.parse(words).atStartOfDay(zone).toInstant();
            }
            Matcher time = TIME.matcher(words);
            if (time.matches()) {
                return onTheClock(time, now, zone);
            }
        } catch (DateTimeException invalid) {
            throw new IllegalArgumentException(
                    "\"%s\" is not a time: %s".formatted(text, invalid.getMessage()), invalid);
        }
        return now.minus(
                ago(words)
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        "\"%s\" is not a time; examples are %s"
                                                .formatted(text, EXAMPLES))));
    }

    /// Writes RFC 3339 with milliseconds and the offset of `zone`, which [#parse] reads back.
    public static String format(Instant time, ZoneId zone) {
        return WRITTEN.format(time.atZone(zone));
    }

    private static Optional<Duration> ago(String words) {
        Matcher ago = AGO.matcher(words);
        if (!ago.matches()) {
            return Optional.empty();
        }
        Optional<Duration> days =
                Optional.ofNullable(ago.group(1)).map(Long::parseLong).map(Duration::ofDays);
        String rest = ago.group(2);
        if (rest == null) {
            return days;
        }
        // Go takes 0 without a unit, but callers may read a bare number as a revision.
        return GoDuration.parse(rest)
                .filter(length -> !rest.equals("0"))
                .map(days.orElse(Duration.ZERO)::plus);
    }

    private static Instant onTheClock(Matcher typed, Instant now, ZoneId local) {
        String zoneName = typed.group("zone");
        ZoneId zone = zoneName == null ? local : zone(zoneName);
        int hour = Integer.parseInt(typed.group("hour"));
        LocalTime time = LocalTime.parse((hour < 10 ? "0" : "") + hour + typed.group("rest"));
        LocalDate today = LocalDate.ofInstant(now, zone);

        String day = typed.group("day");
        LocalDate date =
                switch (day == null ? "" : day.toLowerCase(Locale.ROOT)) {
                    case "" -> hasCome(today.atTime(time), zone, now) ? today : today.minusDays(1);
                    case "today" -> today;
                    case "yesterday" -> today.minusDays(1);
                    default -> LocalDate.parse(day);
                };
        return resolve(date.atTime(time), zone, now);
    }

    private static ZoneId zone(String name) {
        return name.equalsIgnoreCase("z") || name.equalsIgnoreCase("utc")
                ? ZoneOffset.UTC
                : ZoneId.of(name);
    }

    private static boolean hasCome(LocalDateTime time, ZoneId zone, Instant now) {
        return !time.atZone(zone).toInstant().isAfter(now);
    }

    /// A repeated time is ambiguous only once both occurrences have come.
    private static Instant resolve(LocalDateTime time, ZoneId zone, Instant now) {
        List<ZoneOffset> offsets = zone.getRules().getValidOffsets(time);
        if (offsets.isEmpty()) {
            var change = zone.getRules().getTransition(time);
            throw new DateTimeException(
                    "the clocks of %s went from %s to %s"
                            .formatted(
                                    zone, change.getDateTimeBefore(), change.getDateTimeAfter()));
        }
        if (offsets.size() > 1 && !time.toInstant(offsets.get(1)).isAfter(now)) {
            throw new DateTimeException(
                    "it came twice in %s; write %s or %s"
                            .formatted(
                                    zone,
                                    time.atOffset(offsets.get(0)),
                                    time.atOffset(offsets.get(1))));
        }
        return time.toInstant(offsets.get(0));
    }
}
