package io.leme.simulation.controller.job;

import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.codec.cron.CronExpression;
import io.leme.simulation.informer.EventRecorder;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;

/// The schedule of a CronJob in its time zone.
record Timetable(CronExpression schedule, ZoneId zone) {
    private static final int MAX_MISSED = 100;

    /// Empty, with a warning event, for a stored object that today's validation would refuse.
    static Optional<Timetable> of(KubeObject cronJob, EventRecorder events) {
        String schedule = cronJob.spec().path("schedule").asText();
        String zone =
                CronExpression.zoneOf(schedule)
                        .orElse(cronJob.spec().path("timeZone").asText("UTC"));
        try {
            return Optional.of(
                    new Timetable(
                            CronExpression.parse(schedule), ZoneId.of(zone, ZoneId.SHORT_IDS)));
        } catch (DateTimeException unknown) {
            events.warning(
                    cronJob,
                    "UnknownTimeZone",
                    "invalid timeZone: \"%s\": unknown time zone %s".formatted(zone, zone));
        } catch (IllegalArgumentException invalid) {
            events.warning(
                    cronJob,
                    "UnparseableSchedule",
                    "unparseable schedule: \"%s\" : %s".formatted(schedule, invalid.getMessage()));
        }
        return Optional.empty();
    }

    Optional<Instant> next(Instant after) {
        return schedule.next(after, zone);
    }

    Optional<Instant> latest(Instant after, Instant until) {
        return schedule.latest(after, until, zone);
    }

    boolean hasMissedTooMany(Instant after, Instant until) {
        Optional<Instant> time = Optional.of(after);
        for (int i = 0; i <= MAX_MISSED && time.isPresent(); i++) {
            time = next(time.get()).filter(next -> !next.isAfter(until));
        }
        return time.isPresent();
    }
}
