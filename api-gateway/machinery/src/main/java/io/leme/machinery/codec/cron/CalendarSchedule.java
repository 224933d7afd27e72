package io.leme.machinery.codec.cron;

import io.leme.machinery.codec.cron.CronField.Values;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// A schedule of five fields. It has each instant whose local time matches. So, as in Kubernetes, a
/// time that daylight saving skips is left out, and one that it repeats comes twice.
record CalendarSchedule(Values minutes, Values hours, Values days, Values months, Values weekdays)
        implements CronExpression {
    private static final Map<String, String> DESCRIPTORS =
            Map.of(
                    "@yearly", "0 0 1 1 *",
                    "@annually", "0 0 1 1 *",
                    "@monthly", "0 0 1 * *",
                    "@weekly", "0 0 * * 0",
                    "@daily", "0 0 * * *",
                    "@midnight", "0 0 * * *",
                    "@hourly", "0 * * * *");

    /// Longer than the longest time between two leap days.
    private static final Duration HORIZON = Duration.ofDays(9 * 365);

    static CalendarSchedule parse(String schedule) {
        String fields = DESCRIPTORS.getOrDefault(schedule, schedule);
        if (fields.startsWith("@")) {
            throw new IllegalArgumentException("unrecognized descriptor: " + fields);
        }
        List<String> words = fields.isBlank() ? List.of() : List.of(fields.strip().split("\\s+"));
        if (words.size() != CronField.values().length) {
            throw new IllegalArgumentException(
                    "expected exactly 5 fields, found %s: [%s]"
                            .formatted(words.size(), String.join(" ", words)));
        }
        return new CalendarSchedule(
                CronField.MINUTE.parse(words.get(0)),
                CronField.HOUR.parse(words.get(1)),
                CronField.DAY.parse(words.get(2)),
                CronField.MONTH.parse(words.get(3)),
                CronField.WEEKDAY.parse(words.get(4)));
    }

    /// Searches one period of a constant UTC offset after the other.
    @Override
    public Optional<Instant> next(Instant after, ZoneId zone) {
        if (minutes.bits() == 0 || hours.bits() == 0) {
            return Optional.empty();
        }
        ZoneRules rules = zone.getRules();
        Instant horizon = after.plus(HORIZON);
        Instant from = after.truncatedTo(ChronoUnit.MINUTES).plus(Duration.ofMinutes(1));
        while (from.isBefore(horizon)) {
            ZoneOffset offset = rules.getOffset(from);
            ZoneOffsetTransition change = rules.nextTransition(from);
            Instant end = change == null ? horizon : change.getInstant();
            Optional<LocalDateTime> found =
                    first(
                            LocalDateTime.ofInstant(from, offset),
                            LocalDateTime.ofInstant(end, offset));
            if (found.isPresent()) {
                return Optional.of(found.get().toInstant(offset));
            }
            from = end;
        }
        return Optional.empty();
    }

    /// Looks back over a period that doubles, so that years of missed times are not enumerated.
    @Override
    public Optional<Instant> latest(Instant after, Instant until, ZoneId zone) {
        Instant from = until;
        for (Duration back = Duration.ofMinutes(1);
                from.isAfter(after);
                back = back.multipliedBy(2)) {
            from = until.minus(back).isAfter(after) ? until.minus(back) : after;
            Optional<Instant> last =
                    Stream.iterate(
                                    next(from, zone),
                                    Optional::isPresent,
                                    time -> next(time.orElseThrow(), zone))
                            .map(Optional::orElseThrow)
                            .takeWhile(time -> !time.isAfter(until))
                            .max(Comparator.naturalOrder());
            if (last.isPresent()) {
                return last;
            }
        }
        return Optional.empty();
    }

    private Optional<LocalDateTime> first(LocalDateTime from, LocalDateTime end) {
        LocalDateTime time = from;
        while (time.isBefore(end)) {
            if (!matches(time.toLocalDate())) {
                time = time.toLocalDate().plusDays(1).atStartOfDay();
            } else if (!hours.has(time.getHour())) {
                time = time.withMinute(0).plusHours(1);
            } else if (!minutes.has(time.getMinute())) {
                time = time.plusMinutes(1);
            } else {
                return Optional.of(time);
            }
        }
        return Optional.empty();
    }

    /// If both the days and the days of the week are restricted, either of them is enough.
    private boolean matches(LocalDate date) {
        boolean day = days.has(date.getDayOfMonth());
        boolean weekday = weekdays.has(date.getDayOfWeek().getValue() % 7);
        return months.has(date.getMonthValue())
                && ((days.wildcard() || weekdays.wildcard()) ? day && weekday : day || weekday);
    }
}
