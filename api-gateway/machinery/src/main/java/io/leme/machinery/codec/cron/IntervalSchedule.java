package io.leme.machinery.codec.cron;

import io.leme.common.syntax.GoDuration;
import io.leme.machinery.meta.status.GoText;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A schedule `@every DURATION`, counted from the previous start.
///
/// @param seconds at least 1
record IntervalSchedule(long seconds) implements CronExpression {
    static final String PREFIX = "@every ";

    /// A number with its unit.
    private static final Pattern PART =
            Pattern.compile("[+-]?(?:[0-9]+(?:\\.[0-9]*)?|\\.[0-9]+)([^0-9.]*)");

    static IntervalSchedule parse(String schedule) {
        String duration = schedule.substring(PREFIX.length());
        return GoDuration.parse(duration)
                .map(interval -> new IntervalSchedule(Math.max(1, interval.toSeconds())))
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "failed to parse duration %s: time: %s"
                                        .formatted(schedule, problemOf(duration))));
    }

    private static String problemOf(String duration) {
        String quoted = "duration " + GoText.quoted(duration);
        Matcher part = PART.matcher(duration);
        while (part.lookingAt()) {
            String unit = part.group(1);
            if (unit.isEmpty()) {
                return "missing unit in " + quoted;
            }
            if (GoDuration.parse("1" + unit).isEmpty()) {
                return "unknown unit " + GoText.quoted(unit) + " in " + quoted;
            }
            part.region(part.end(), duration.length());
        }
        return "invalid " + quoted;
    }

    @Override
    public Optional<Instant> next(Instant after, ZoneId zone) {
        return Optional.of(Instant.ofEpochSecond(after.getEpochSecond() + seconds));
    }

    @Override
    public Optional<Instant> latest(Instant after, Instant until, ZoneId zone) {
        long intervals = (until.getEpochSecond() - after.getEpochSecond()) / seconds;
        return intervals < 1
                ? Optional.empty()
                : Optional.of(Instant.ofEpochSecond(after.getEpochSecond() + intervals * seconds));
    }
}
