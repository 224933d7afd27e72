package io.leme.simulation.controller.job;

import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.option.PropagationPolicy;
import io.leme.simulation.informer.Controller;
import io.leme.simulation.informer.ControllerContext;
import io.leme.simulation.informer.Informer;
import java.time.Instant;
import java.util.Optional;

/// Deletes a Job and its pods `ttlSecondsAfterFinished` after it has finished.
final class FinishedJobCleaner {
    private static final String TTL = "ttlSecondsAfterFinished";

    private final ControllerContext context;
    private final Informer jobs;
    private final ApiClient client;
    private final NewJobs newJobs;
    private final Controller controller;

    private FinishedJobCleaner(ControllerContext context) {
        this.context = context;
        this.jobs = context.informer(ApiKind.JOB);
        this.client = context.clientOf("ttl-after-finished-controller");
        this.newJobs = new NewJobs(context);
        this.controller = context.controller("ttl-after-finished", 2, this::sync);
    }

    static void register(ControllerContext context) {
        var self = new FinishedJobCleaner(context);
        self.controller.watch(self.jobs, change -> change.anyState(job -> expiry(job).isPresent()));
    }

    private void sync(NamespacedName key) {
        jobs.get(key).ifPresent(job -> expiry(job).ifPresent(expiry -> expire(job, expiry)));
    }

    private void expire(KubeObject job, Instant expiry) {
        if (expiry.isAfter(context.now())) {
            controller.enqueueAt(job.key(), expiry);
        } else {
            newJobs.remaining(job)
                    .ifPresentOrElse(
                            time -> controller.enqueueAfterWallTime(job.key(), time),
                            () -> delete(job));
        }
    }

    private static Optional<Instant> expiry(KubeObject job) {
        if (!job.spec().has(TTL) || job.isTerminating()) {
            return Optional.empty();
        }
        return Jobs.finalCondition(job)
                .flatMap(type -> job.condition(type).since())
                .map(end -> end.plusSeconds(job.spec().path(TTL).asInt()));
    }

    /// Deletes only the version that was read, because the time to live may have been raised.
    private void delete(KubeObject job) {
        var options =
                new ApiDeleteOptions(
                        false,
                        job.uid(),
                        job.meta().resourceVersion(),
                        Optional.empty(),
                        Optional.of(PropagationPolicy.FOREGROUND));
        client.send(new ApiRequest.Delete(ApiKind.JOB, job.key(), options));
    }
}
