package io.leme.controllers.job;

import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.ObjectController;
import io.leme.controllers.owner.Deadlines;
import io.leme.controllers.owner.ExpiredObjects;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.option.PropagationPolicy;
import java.time.Duration;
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
                self.objects, change -> change.anyState(job -> finishedAt(job).isPresent()));
    }

    @Override
    protected void sync(KubeObject job) {
        Duration ttl = Duration.ofSeconds(job.spec().path(TTL).asInt());
        var deadlines = new Deadlines(controller, job.key());
        if (finishedAt(job).filter(end -> deadlines.hasElapsed(job, end, ttl)).isPresent()
                && controller.elapsedOrRequeue(job.key(), newJobs.remaining(job))) {
            ExpiredObjects.delete(client, job, Optional.of(PropagationPolicy.FOREGROUND));
        }
    }

    /// Empty for a job that is not to be deleted.
    private static Optional<Instant> finishedAt(KubeObject job) {
        if (!job.spec().has(TTL) || job.isTerminating()) {
            return Optional.empty();
        }
        return Jobs.finalCondition(job).flatMap(type -> job.condition(type).since());
    }
}
