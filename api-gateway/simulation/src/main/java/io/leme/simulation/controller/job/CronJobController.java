package io.leme.simulation.controller.job;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.view.ApiEnum;
import io.leme.simulation.controller.owner.PodControl;
import io.leme.simulation.informer.Change;
import io.leme.simulation.informer.Controller;
import io.leme.simulation.informer.ControllerContext;
import io.leme.simulation.informer.EventRecorder;
import io.leme.simulation.informer.Informer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/// The controller of CronJobs.
public final class CronJobController {
    private static final int WORKERS = 4;

    private final ControllerContext context;
    private final Informer cronJobs;
    private final Informer jobs;
    private final ApiClient client;
    private final EventRecorder events;
    private final ScheduleChanges scheduleChanges = new ScheduleChanges();
    private final NewJobs newJobs;
    private final Controller controller;

    private enum ConcurrencyPolicy implements ApiEnum {
        ALLOW,
        FORBID,
        REPLACE
    }

    private CronJobController(ControllerContext context) {
        this.context = context;
        this.cronJobs = context.informer(ApiKind.CRON_JOB);
        this.jobs = context.informer(ApiKind.JOB);
        this.client = context.clientOf("cronjob-controller");
        this.events = context.events(client, "cronjob-controller");
        this.newJobs = new NewJobs(context);
        this.controller = context.controller("cronjob", WORKERS, this::sync);
    }

    public static void register(ControllerContext context) {
        var self = new CronJobController(context);
        self.controller.watch(self.cronJobs);
        context.onRestored(self.cronJobs, self.scheduleChanges::forget);
        context.listen(self.jobs, self::jobChanged);
    }

    private void jobChanged(Change change) {
        if (change instanceof Change.Updated(KubeObject before, KubeObject after)
                && Jobs.isFinished(before) == Jobs.isFinished(after)
                && before.controller().equals(after.controller())) {
            return;
        }
        controller.enqueueOwners(change, ApiKind.CRON_JOB);
    }

    private void sync(NamespacedName key) {
        KubeObject cronJob = cronJobs.get(key).orElse(null);
        if (cronJob == null) {
            scheduleChanges.forget(key);
            return;
        }
        List<KubeObject> owned = jobs.controlledBy(cronJob);
        var status = new CronJobStatus(client, events, cronJob);
        status.observe(owned);
        try {
            if (cronJob.spec().path("suspend").asBoolean()) {
                scheduleChanges.noteSuspended(cronJob);
            } else if (!cronJob.isTerminating()) {
                Timetable.of(cronJob, events)
                        .ifPresent(times -> startDueJob(cronJob, times, status));
            }
        } finally {
            // The history is trimmed also if a new job was refused, because it may fill the quota.
            status.write();
            deleteHistory(cronJob, owned, Jobs.COMPLETE, "successfulJobsHistoryLimit");
            deleteHistory(cronJob, owned, Jobs.FAILED, "failedJobsHistoryLimit");
        }
    }

    /// Of several missed times only the latest starts a job.
    private void startDueJob(KubeObject cronJob, Timetable times, CronJobStatus status) {
        Instant now = context.now().truncatedTo(ChronoUnit.SECONDS);
        Instant last = status.lastScheduleTime().orElseGet(cronJob::created);
        Optional<Instant> latest = times.latest(last, now);
        times.next(latest.orElse(last))
                .ifPresent(next -> controller.enqueueAt(cronJob.key(), next));

        Instant earliest = earliestStart(cronJob, now);
        if (latest.isEmpty() || latest.get().isBefore(earliest)) {
            return;
        }
        if (times.hasMissedTooMany(last.isAfter(earliest) ? last : earliest, now)) {
            events.warning(
                    cronJob,
                    "TooManyMissedTimes",
                    "too many missed start times. Set or decrease .spec.startingDeadlineSeconds"
                            + " or check clock skew");
        }
        ObjectNode job = ScheduledJobs.newJob(cronJob, latest.get().atZone(times.zone()));
        if (jobs.get(NamespacedName.of(ObjectMeta.of(job))).isEmpty()
                && makeRoom(cronJob, status)) {
            status.started(create(cronJob, job), latest.get());
        }
    }

    /// Scheduled times before this one start no job.
    private Instant earliestStart(KubeObject cronJob, Instant now) {
        long deadline = cronJob.spec().path("startingDeadlineSeconds").asLong(Integer.MAX_VALUE);
        Instant byDeadline = now.minusSeconds(Math.min(deadline, Integer.MAX_VALUE));
        return scheduleChanges
                .lastChange(cronJob, now)
                .filter(byDeadline::isBefore)
                .orElse(byDeadline);
    }

    /// Applies the concurrency policy.
    ///
    /// @return whether a job may start
    private boolean makeRoom(KubeObject cronJob, CronJobStatus status) {
        JsonNode policy = cronJob.spec().path("concurrencyPolicy");
        if (ConcurrencyPolicy.FORBID.is(policy) && !status.active().isEmpty()) {
            events.normal(
                    cronJob,
                    "JobAlreadyActive",
                    "Not starting job because prior execution is running and concurrency policy"
                            + " is Forbid");
            return false;
        }
        if (ConcurrencyPolicy.REPLACE.is(policy)) {
            for (KubeObject job : status.active()) {
                delete(cronJob, job);
                status.removeActive(job);
            }
        }
        return true;
    }

    private KubeObject create(KubeObject cronJob, ObjectNode job) {
        try {
            KubeObject created = client.create(ApiKind.JOB, job);
            events.normal(cronJob, "SuccessfulCreate", "Created job " + created.name());
            return created;
        } catch (ApiException refused) {
            if (!PodControl.isNamespaceTerminating(refused)
                    && !refused.is(StatusReason.ALREADY_EXISTS)) {
                events.warning(
                        cronJob, "FailedCreate", "Error creating job: " + refused.getMessage());
            }
            throw refused;
        }
    }

    private void deleteHistory(
            KubeObject cronJob, List<KubeObject> owned, String condition, String limit) {
        owned.stream()
                .filter(job -> job.condition(condition).isTrue() && !job.isTerminating())
                .sorted(ScheduledJobs.BY_START.reversed())
                .skip(cronJob.spec().path(limit).asInt(Integer.MAX_VALUE))
                .forEach(job ->
                        newJobs.remaining(job)
                                .ifPresentOrElse(
                                        time ->
                                                controller.enqueueAfterWallTime(
                                                        cronJob.key(), time),
                                        () -> delete(cronJob, job)));
    }

    private void delete(KubeObject cronJob, KubeObject job) {
        try {
            if (client.delete(job)) {
                events.normal(cronJob, "SuccessfulDelete", "Deleted job " + job.name());
            }
        } catch (ApiException refused) {
            events.warning(cronJob, "FailedDelete", "Deleted job: " + refused.getMessage());
            throw refused;
        }
    }
}
