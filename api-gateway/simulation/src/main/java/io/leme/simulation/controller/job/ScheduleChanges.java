package io.leme.simulation.controller.job;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Remembers when the schedule of each CronJob was changed, so that a time of the new schedule from
/// before the change does not count as missed. As in Kubernetes, a restart forgets it.
///
/// Threads: any, but one for each CronJob at a time.
final class ScheduleChanges {
    private final Map<NamespacedName, Seen> seen = new ConcurrentHashMap<>();

    private record Seen(String schedule, Optional<Instant> changed) {}

    /// Records the present schedule, and returns when it last changed; empty if no change was seen.
    Optional<Instant> lastChange(KubeObject cronJob, Instant now) {
        String schedule = scheduleOf(cronJob);
        return seen.merge(
                        cronJob.key(),
                        new Seen(schedule, Optional.empty()),
                        (before, _) ->
                                before.schedule().equals(schedule)
                                        ? before
                                        : new Seen(schedule, Optional.of(now)))
                .changed();
    }

    /// Records the present schedule as unchanged, because Kubernetes starts its latest missed time
    /// when the CronJob is resumed.
    void noteSuspended(KubeObject cronJob) {
        seen.put(cronJob.key(), new Seen(scheduleOf(cronJob), Optional.empty()));
    }

    void forget(NamespacedName cronJob) {
        seen.remove(cronJob);
    }

    private static String scheduleOf(KubeObject cronJob) {
        JsonNode spec = cronJob.spec();
        return spec.path("timeZone").asText("") + " " + spec.path("schedule").asText();
    }
}
