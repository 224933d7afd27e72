package io.leme.gateway.controller.cronjob;

import io.leme.gateway.apiclient.KubeObject;
import io.leme.gateway.meta.NamespacedName;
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
        String schedule =
                cronJob.spec().path("timeZone").asText("")
                        + " "
                        + cronJob.spec().path("schedule").asText();
        return seen.merge(
                        cronJob.key(),
                        new Seen(schedule, Optional.empty()),
                        (before, _) ->
                                before.schedule().equals(schedule)
                                        ? before
                                        : new Seen(schedule, Optional.of(now)))
                .changed();
    }

    void forget(NamespacedName cronJob) {
        seen.remove(cronJob);
    }
}
