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
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads a moment in the forms that people type: `now`, `10m`, `2h30m ago`, `10 minutes ago`, `1d`,
/// `14:05`, `14:05:30.250`, `yesterday 14:05`, `2026-12-26`, `2026-12-26 14:05`, RFC 3339, the
/// output of `date`, and `@` with the seconds since 1970.
///
/// A time is in the local zone, unless a zone follows it: `14:05Z`, `14:05+02:00`, `14:05 UTC`,
/// `14:05 Europe/Berlin`. A time without a day is its latest occurrence, so one that has not come
/// yet today is yesterday's. A date without a time is its start, and `1d` is 24 hours.
public final class HumanTime {
    /// For the help of a flag.
    public static final String EXAMPLES =
            "14:05, 'yesterday 14:05', '2026-12-26 14:05:30', 2026-12-26T14:05:00Z, 10m,"
                    + " '10 minutes ago', now, the output of date";

    private static final Pattern AMOUNT =
            Pattern.compile(
                    "(?:,? (?:and )?)?(?:(?<number>[\\d.]+) ?|an? )"
                            + "(?:(?<word>(?:week|day|hour|hr|minute|min|second|sec)s?)"
                            + "|(?<unit>[nuµμm]s|[wdhms]))");
    private static final Pattern EPOCH = Pattern.compile("@(\\d{1,11}(?:\\.\\d{1,9})?)");
    private static final Pattern DATE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");
    private static final Pattern TIME =
            Pattern.compile(
                    "(?:(?<day>today|yesterday|\\d{4}-\\d\\d-\\d\\d)[ T])?"
                            + "(?<hour>\\d\\d?)(?<rest>:\\d\\d(?::\\d\\d(?:[.,]\\d{1,9})?)?)"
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
        String words = text.strip().replaceAll("[\\s\\h]+", " ");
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
            Matcher epoch = EPOCH.matcher(words);
            if (epoch.matches()) {
                return Instant.EPOCH.plus(Duration.parse("PT" + epoch.group(1) + "S"));
            }
            Optional<DateOutput> printed = DateOutput.parse(words, zone);
            if (printed.isPresent()) {
                return resolve(printed.get().time(), printed.get().zone(), now);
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

    /// Every number needs a unit, because callers may read a bare one as a revision.
    private static Optional<Duration> ago(String words) {
        // A single capital is left as it is, because `1M` may mean a month.
        String amounts =
                Pattern.compile("[A-Za-z]{2,}|^A ")
                        .matcher(words)
                        .replaceAll(word -> word.group().toLowerCase(Locale.ROOT))
                        .replaceFirst(" ago$", "");
        Matcher amount = AMOUNT.matcher(amounts);
        Duration sum = Duration.ZERO;
        do {
            Optional<Duration> length = amount.lookingAt() ? length(amount) : Optional.empty();
            if (length.isEmpty()) {
                return Optional.empty();
            }
            sum = sum.plus(length.get());
            amount.region(amount.end(), amounts.length());
        } while (amount.regionStart() < amounts.length());
        return Optional.of(sum);
    }

    private static Optional<Duration> length(Matcher amount) {
        String number = Objects.requireNonNullElse(amount.group("number"), "1");
        String word = amount.group("word");
        String unit = word == null ? amount.group("unit") : word.substring(0, 1);
        return switch (unit) {
            case "w" -> GoDuration.parse(number + "h").map(hours -> hours.multipliedBy(7 * 24));
            case "d" -> GoDuration.parse(number + "h").map(hours -> hours.multipliedBy(24));
            default -> GoDuration.parse(number + unit);
        };
    }

    private static Instant onTheClock(Matcher typed, Instant now, ZoneId local) {
        int hour = Integer.parseInt(typed.group("hour"));
        LocalTime time =
                LocalTime.parse(
                        (hour < 10 ? "0" : "") + hour + typed.group("rest").replace(',', '.'));
        String day = Objects.requireNonNullElse(typed.group("day"), "");
        String zoneName = typed.group("zone");
        ZoneId zone =
                zoneName == null
                        ? local
                        : ZoneNames.typed(zoneName, onDay(day, time, now, local), local);
        return resolve(onDay(day, time, now, zone), zone, now);
    }

    private static LocalDateTime onDay(String day, LocalTime time, Instant now, ZoneId zone) {
        LocalDate today = LocalDate.ofInstant(now, zone);
        LocalDate date =
                switch (day.toLowerCase(Locale.ROOT)) {
                    case "" -> hasCome(today.atTime(time), zone, now) ? today : today.minusDays(1);
                    case "today" -> today;
                    case "yesterday" -> today.minusDays(1);
                    default -> LocalDate.parse(day);
                };
        return date.atTime(time);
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
