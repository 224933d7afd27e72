package io.leme.controllers.job;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.ApiFields;
import io.leme.controllers.informer.EventRecorder;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.NamespacedName;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The status of a CronJob during one sync, and the events about its changes.
final class CronJobStatus {
    private static final String LAST_SCHEDULE = "lastScheduleTime";

    private final ApiClient client;
    private final EventRecorder events;
    private final KubeObject cronJob;
    private final Instant now;
    private final ObjectNode status;

    /// The active jobs by their uids.
    private final Map<String, KubeObject> active = new LinkedHashMap<>();

    CronJobStatus(ApiClient client, EventRecorder events, KubeObject cronJob, Instant now) {
        this.now = now;
        this.client = client;
        this.events = events;
        this.cronJob = cronJob;
        this.status = cronJob.copyOfStatus();
    }

    /// @param owned the jobs that the CronJob controls
    /// @param recorded the status knows the jobs up to this scheduled time
    void observe(List<KubeObject> owned, Instant recorded) {
        Map<String, KubeObject> byUid =
                owned.stream().collect(Collectors.toMap(KubeObject::uid, job -> job));
        status.path("active").forEach(reference -> observeListed(reference, byUid));
        for (KubeObject job : owned) {
            // Records a job whose creation was not followed by a write of the status, as after a
            // crash.
            Jobs.scheduledTime(cronJob, job)
                    .filter(time -> time.isAfter(recorded) && !time.isAfter(now))
                    .ifPresent(time -> started(job, time));
            ApiFields.time(job.status().path("completionTime"))
                    .ifPresent(time -> advance("lastSuccessfulTime", time));
            if (!Jobs.isFinished(job) && !job.isTerminating() && !active.containsKey(job.uid())) {
                events.warning(
                        cronJob,
                        "UnexpectedJob",
                        "Saw a job that the controller did not create or forgot: " + job.name());
            }
        }
    }

    /// Asks the server for a job that the informer lacks, because it may be new.
    private void observeListed(JsonNode reference, Map<String, KubeObject> owned) {
        String uid = reference.path("uid").asText();
        String name = reference.path("name").asText();
        KubeObject job =
                Optional.ofNullable(owned.get(uid))
                        .or(() ->
                                name.isEmpty()
                                        ? Optional.empty()
                                        : client.find(
                                                ApiKind.JOB,
                                                new NamespacedName(cronJob.namespace(), name)))
                        .filter(found -> found.uid().equals(uid))
                        .orElse(null);
        if (job == null) {
            events.normal(cronJob, "MissingJob", "Active job went missing: " + name);
            return;
        }
        Jobs.finalCondition(job)
                .ifPresentOrElse(
                        type ->
                                events.normal(
                                        cronJob,
                                        "SawCompletedJob",
                                        "Saw completed job: " + name + ", condition: " + type),
                        () -> active.put(uid, job));
    }

    Optional<Instant> lastScheduleTime() {
        return time(LAST_SCHEDULE);
    }

    List<KubeObject> active() {
        return List.copyOf(active.values());
    }

    void removeActive(KubeObject job) {
        active.remove(job.uid());
    }

    void started(KubeObject job, Instant scheduled) {
        advance(LAST_SCHEDULE, scheduled);
        if (!Jobs.isFinished(job)) {
            active.put(job.uid(), job);
        }
    }

    void write() {
        Map<String, JsonNode> listed = new HashMap<>();
        status.path("active")
                .forEach(reference -> listed.put(reference.path("uid").asText(), reference));
        status.remove("active");
        active.forEach((uid, job) ->
                status.withArrayProperty("active")
                        .add(listed.getOrDefault(uid, job.objectReference())));
        client.updateStatus(cronJob, status);
    }

    private void advance(String field, Instant time) {
        Instant known =
                time(field).filter(each -> !Jobs.isFromWrongClock(each, now)).orElse(Instant.MIN);
        if (time.isAfter(known) && !Jobs.isFromWrongClock(time, now)) {
            status.put(field, KubernetesTime.seconds(time));
        }
    }

    private Optional<Instant> time(String field) {
        return ApiFields.time(status.path(field));
    }
}
