package io.leme.controllers.job;

import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.ObjectController;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.option.PropagationPolicy;
import java.time.Instant;
import java.util.Optional;

/// Deletes a Job and its pods `ttlSecondsAfterFinished` after it has finished.
public final class FinishedJobCleaner extends ObjectController {
    private static final String TTL = "ttlSecondsAfterFinished";

    private final NewJobs newJobs;

    private FinishedJobCleaner(ControllerContext context) {
        super(context, ApiKind.JOB, 2, "ttl-after-finished-controller");
        this.newJobs = new NewJobs(context);
    }

    public static void register(ControllerContext context) {
        var self = new FinishedJobCleaner(context);
        self.controller.watch(
                self.objects, change -> change.anyState(job -> expiry(job).isPresent()));
    }

    @Override
    protected void sync(KubeObject job) {
        Optional<Instant> expiry = expiry(job);
        if (expiry.isPresent() && controller.dueOrRequeue(job.key(), expiry.get())) {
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
