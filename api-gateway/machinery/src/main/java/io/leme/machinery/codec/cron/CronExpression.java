package io.leme.machinery.codec.cron;

import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;

/// A schedule: five fields for minutes, hours, days, months and days of the week, or a descriptor
/// such as `@daily` or `@every 90m`.
public sealed interface CronExpression permits CalendarSchedule, IntervalSchedule {
    /// The first time after `after`; empty if there is none, as for February 30.
    Optional<Instant> next(Instant after, ZoneId zone);

    /// The last of the times that follow `after`, up to and including `until`.
    Optional<Instant> latest(Instant after, Instant until, ZoneId zone);

    /// @param text a prefix `TZ=ZONE` or `CRON_TZ=ZONE` is skipped
    /// @throws IllegalArgumentException if it is not a schedule
    static CronExpression parse(String text) {
        String schedule =
                zoneOf(text).isPresent() ? text.substring(text.indexOf(' ') + 1).strip() : text;
        return schedule.startsWith(IntervalSchedule.PREFIX)
                ? IntervalSchedule.parse(schedule)
                : CalendarSchedule.parse(schedule);
    }

    /// The error in a schedule; empty if it is valid.
    static Optional<String> problem(String text) {
        try {
            parse(text);
            return Optional.empty();
        } catch (IllegalArgumentException invalid) {
            return Optional.ofNullable(invalid.getMessage());
        }
    }

    /// The time zone in the prefix of a schedule. Only objects from before Kubernetes 1.29 have
    /// one.
    static Optional<String> zoneOf(String text) {
        return text.startsWith("TZ=") || text.startsWith("CRON_TZ=")
                ? Optional.of(text.substring(text.indexOf('=') + 1).split(" ", 2)[0])
                : Optional.empty();
    }
}
