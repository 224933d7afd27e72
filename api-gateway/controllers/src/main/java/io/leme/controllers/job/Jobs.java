package io.leme.controllers.job;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.KubernetesTime;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// The states of a Job, and the Jobs that a schedule starts.
final class Jobs {
    /// Oldest first. Times of the API sort as text.
    static final Comparator<KubeObject> BY_START =
            Comparator.<KubeObject, String>comparing(
                            job -> job.status().path("startTime").asText(""))
                    .thenComparing(KubeObject::name);

    static final String COMPLETE = "Complete";
    static final String FAILED = "Failed";

    private static final String BUILT_IN_CONTROLLER = "kubernetes.io/job-controller";

    private Jobs() {}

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
