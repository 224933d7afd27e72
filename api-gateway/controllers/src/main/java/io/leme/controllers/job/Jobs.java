package io.leme.controllers.job;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.ApiFields;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.KubernetesTime;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// The states of a Job, and the Jobs that a schedule starts.
final class Jobs {
    /// A time that is further ahead than this was written by a wrong clock, and not just before a
    /// small correction or by another machine.
    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(5);

    static final String COMPLETE = "Complete";
    static final String FAILED = "Failed";

    private static final String BUILT_IN_CONTROLLER = "kubernetes.io/job-controller";

    private Jobs() {}

    static boolean isFromWrongClock(Instant time, Instant now) {
        return time.isAfter(now.plus(MAX_CLOCK_SKEW));
    }

    /// Oldest first. Jobs from before a correction of the clock are older than the others, and
    /// those that never started come last, as in Kubernetes.
    static Comparator<KubeObject> byStart(Instant now) {
        return Comparator.comparing((KubeObject job) ->
                        start(job).filter(time -> isFromWrongClock(time, now)).isEmpty())
                .thenComparing(job -> start(job).orElse(Instant.MAX))
                .thenComparing(KubeObject::name);
    }

    private static Optional<Instant> start(KubeObject job) {
        return ApiFields.time(job.status().path("startTime"));
    }

    /// [#COMPLETE] or [#FAILED]; empty while the job has not finished.
    static Optional<String> finalCondition(KubeObject job) {
        return Stream.of(COMPLETE, FAILED).filter(type -> job.condition(type).isTrue()).findFirst();
    }

    static boolean isFinished(KubeObject job) {
        return finalCondition(job).isPresent();
    }

    static boolean isManagedByOther(KubeObject job) {
        return !job.spec()
                .path("managedBy")
                .asText(BUILT_IN_CONTROLLER)
                .equals(BUILT_IN_CONTROLLER);
    }

    static ObjectNode newScheduled(KubeObject cronJob, ZonedDateTime scheduled) {
        JsonNode template = cronJob.spec().path("jobTemplate");
        String name = scheduledName(cronJob, scheduled.toInstant());
        ObjectNode job =
                ApiKind.JOB.newObject(cronJob.namespace(), name, template, "labels", "annotations");
        job.withObject("/metadata/annotations")
                .put(NewJobs.SCHEDULED, DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(scheduled));
        return cronJob.reference().control(job);
    }

    /// Empty for a job that was created by hand.
    static Optional<Instant> scheduledTime(KubeObject cronJob, KubeObject job) {
        return job.annotation(NewJobs.SCHEDULED)
                .flatMap(KubernetesTime::parse)
                .filter(time -> scheduledName(cronJob, time).equals(job.name()));
    }

    private static String scheduledName(KubeObject cronJob, Instant scheduled) {
        return cronJob.name() + "-" + TimeUnit.SECONDS.toMinutes(scheduled.getEpochSecond());
    }
}
