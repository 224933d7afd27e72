package io.leme.controllers.job;

import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.InformerEvent;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.clock.MonotonicTime;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Keeps a Job that has just been created from being deleted by a controller. On a real node a pod
/// takes some seconds, and clients such as Helm rely on that when they start to watch a Job after
/// creating it. The wait is unscaled, as that of a client is.
///
/// Threads: any.
final class NewJobs {
    /// The annotation of a Job that a schedule has started, for which no client waits.
    static final String SCHEDULED = "batch.kubernetes.io/cronjob-scheduled-timestamp";

    static final Duration SHORTEST_LIFE = Duration.ofSeconds(3);

    private final ControllerContext context;

    /// By uid, at most one for each Job.
    private final Map<String, MonotonicTime> keptUntil = new ConcurrentHashMap<>();

    /// To be called before other listeners of Jobs are registered.
    NewJobs(ControllerContext context) {
        this.context = context;
        context.listen(context.informer(ApiKind.JOB), this::note);
    }

    private void note(InformerEvent change) {
        KubeObject job = change.object();
        if (change instanceof InformerEvent.Deleted) {
            keptUntil.remove(job.uid());
        } else if (change instanceof InformerEvent.Added && job.annotation(SCHEDULED).isEmpty()) {
            keptUntil.put(job.uid(), context.unscaledMonotonic().plus(SHORTEST_LIFE));
        }
    }

    /// For how much longer the Job is to stay; not positive if it may go.
    Duration remaining(KubeObject job) {
        MonotonicTime end = keptUntil.get(job.uid());
        return end == null ? Duration.ZERO : context.unscaledMonotonic().until(end);
    }
}
