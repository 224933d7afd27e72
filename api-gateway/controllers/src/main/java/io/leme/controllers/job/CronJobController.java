package io.leme.controllers.job;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.EventRecorder;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.InformerEvent;
import io.leme.controllers.informer.ObjectController;
import io.leme.controllers.owner.PodControl;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.codec.cron.CronExpression;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.view.ApiEnum;
import io.leme.machinery.workqueue.ParallelRequests;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// The controller of CronJobs.
public final class CronJobController extends ObjectController {
    private static final int WORKERS = 4;

    private final Informer jobs;
    private final ScheduleChanges scheduleChanges = new ScheduleChanges();
    private final NewJobs newJobs;

    private enum ConcurrencyPolicy implements ApiEnum {
        ALLOW,
        FORBID,
        REPLACE
    }

    private CronJobController(ControllerContext context) {
        super(context, ApiKind.CRON_JOB, WORKERS, "cronjob-controller");
        this.jobs = context.informer(ApiKind.JOB);
        this.newJobs = new NewJobs(context);
    }

    public static void register(ControllerContext context) {
        var self = new CronJobController(context);
        self.controller.watch(self.objects);
        context.onRestored(self.objects, self.scheduleChanges::forget);
        context.listen(self.jobs, self::jobChanged);
    }

    private void jobChanged(InformerEvent change) {
        if (change.affects(Jobs::isFinished) || change.affects(KubeObject::controller)) {
            controller.enqueueOwners(change, ApiKind.CRON_JOB);
        }
    }

    @Override
    protected void forget(NamespacedName key) {
        scheduleChanges.forget(key);
    }

    @Override
    protected void sync(KubeObject cronJob) {
        List<KubeObject> owned = jobs.controlledBy(cronJob);
        Instant now = context.now().truncatedTo(ChronoUnit.SECONDS);
        var status = new CronJobStatus(client, events, cronJob, now);
        status.observe(owned, scheduledUntil(cronJob, status));
        try {
            if (cronJob.spec().path("suspend").asBoolean()) {
                scheduleChanges.noteSuspended(cronJob);
            } else if (!cronJob.isTerminating()) {
                Timetable.of(cronJob, events)
                        .ifPresent(times -> startDueJob(cronJob, times, status, now));
            }
        } finally {
            // The history is trimmed also if a new job was refused, because it may fill the quota.
            status.write();
            deleteHistory(cronJob, owned);
        }
    }

    /// The time up to which the schedule is done. One from a wrong clock is replaced by the time
    /// when that was noticed, so that the schedule goes on and repeats no job from before.
    private Instant scheduledUntil(KubeObject cronJob, CronJobStatus status) {
        Instant stored = status.lastScheduleTime().orElseGet(cronJob::created);
        if (!Jobs.isFromWrongClock(stored, context.now())) {
            return stored;
        }
        Duration sinceNoticed = controller.since(cronJob.key(), stored).until(context.monotonic());
        return context.now().minus(sinceNoticed).truncatedTo(ChronoUnit.SECONDS);
    }

    /// Of several missed times only the latest starts a job.
    private void startDueJob(
            KubeObject cronJob, Timetable times, CronJobStatus status, Instant now) {
        Instant last = scheduledUntil(cronJob, status);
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
        ObjectNode job = Jobs.newScheduled(cronJob, latest.get().atZone(times.zone()));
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

    private void deleteHistory(KubeObject cronJob, List<KubeObject> owned) {
        var complete = expired(cronJob, owned, Jobs.COMPLETE, "successfulJobsHistoryLimit");
        var failed = expired(cronJob, owned, Jobs.FAILED, "failedJobsHistoryLimit");
        ParallelRequests.send(
                Stream.concat(complete, failed).toList(), job -> deleteUnlessNew(cronJob, job));
    }

    private Stream<KubeObject> expired(
            KubeObject cronJob, List<KubeObject> owned, String condition, String limit) {
        return owned.stream()
                .filter(job -> job.condition(condition).isTrue())
                .sorted(Jobs.byStart(context.now()).reversed())
                .skip(cronJob.spec().path(limit).asInt(Integer.MAX_VALUE))
                .filter(job -> !job.isTerminating());
    }

    private void deleteUnlessNew(KubeObject cronJob, KubeObject job) {
        if (controller.elapsedOrRequeue(cronJob.key(), newJobs.remaining(job))) {
            delete(cronJob, job);
        }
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

    /// Remembers when the schedule of each CronJob was changed, so that a time of the new schedule
    /// from before the change does not count as missed. As in Kubernetes, a restart forgets it.
    ///
    /// Threads: any, but one for each CronJob at a time.
    static final class ScheduleChanges {
        private final Map<NamespacedName, Seen> seen = new ConcurrentHashMap<>();

        private record Seen(String schedule, Optional<Instant> changed) {
            /// False also if the clock has been set back to before the change.
            boolean holds(String present, Instant now) {
                return schedule.equals(present) && changed.filter(now::isBefore).isEmpty();
            }
        }

        /// Records the present schedule, and returns when it last changed; empty if no change was
        /// seen.
        Optional<Instant> lastChange(KubeObject cronJob, Instant now) {
            String schedule = scheduleOf(cronJob);
            return seen.merge(
                            cronJob.key(),
                            new Seen(schedule, Optional.empty()),
                            (before, _) ->
                                    before.holds(schedule, now)
                                            ? before
                                            : new Seen(schedule, Optional.of(now)))
                    .changed();
        }

        /// Records the present schedule as unchanged, because Kubernetes starts its latest missed
        /// time when the CronJob is resumed.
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
                        "unparseable schedule: \"%s\" : %s"
                                .formatted(schedule, invalid.getMessage()));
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
}
