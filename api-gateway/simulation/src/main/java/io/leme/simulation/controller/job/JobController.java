package io.leme.simulation.controller.job;

import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.simulation.controller.owner.SlowStart;
import io.leme.simulation.controller.owner.SyncPacing;
import io.leme.simulation.informer.Controller;
import io.leme.simulation.informer.ControllerContext;
import io.leme.simulation.informer.EventRecorder;
import io.leme.simulation.informer.Informer;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// The controller of Jobs, and the two that clean up after it.
public final class JobController {
    private static final int WORKERS = 4;

    private final ControllerContext context;
    private final Informer jobs;
    private final ApiClient client;
    private final EventRecorder events;
    private final JobPodControl podControl;
    private final JobBackoff backoff = new JobBackoff();
    private final Controller controller;

    private JobController(ControllerContext context) {
        this.context = context;
        this.jobs = context.informer(ApiKind.JOB);
        this.client = context.clientOf("job-controller");
        this.events = context.events(client, "job-controller");
        this.podControl = new JobPodControl(client, events, context.informer(ApiKind.POD));
        this.controller = context.controller("job", WORKERS, this::sync);
    }

    public static void register(ControllerContext context) {
        var self = new JobController(context);
        var triggers = new JobTriggers(self.jobs, new SyncPacing(context, self.controller));
        context.onReset(self.backoff::forgetAll);
        context.listen(self.jobs, triggers::jobChanged);
        context.listen(context.informer(ApiKind.POD), triggers::podChanged);
        OrphanedJobPods.register(context, self.client);
        FinishedJobCleaner.register(context);
    }

    private void sync(NamespacedName key) {
        KubeObject job = jobs.get(key).orElse(null);
        if (job == null || Jobs.isFinished(job) || Jobs.isManagedByOther(job)) {
            backoff.forget(key);
            return;
        }
        Instant now = context.now();
        var progress = new JobProgress(job, JobSpec.of(job.spec()), podControl.claim(job));
        var status = new JobStatusWriter(client, events, progress, now);
        Optional<JobOutcome> outcome = JobOutcome.of(progress, status.deadline(), now);
        if (outcome.isPresent()) {
            finish(progress, status, outcome.get());
        } else {
            status.deadline().ifPresent(deadline -> controller.enqueueAt(key, deadline));
            run(progress, status, now);
        }
    }

    private void run(JobProgress progress, JobStatusWriter status, Instant now) {
        KubeObject job = progress.job();
        status.recordSuspension();
        backoff.remember(progress);
        var counts = new JobPodCounts(progress);
        try {
            if (!job.isTerminating()) {
                scale(progress, counts, now);
            }
        } finally {
            // A refused pod must not hold up the counting of the others.
            status.recordCounts(counts);
            count(status, progress.releasable(job.isTerminating()), JobPod::countsAsFailure);
            status.write();
        }
    }

    private void scale(JobProgress progress, JobPodCounts counts, Instant now) {
        KubeObject job = progress.job();
        JobPlan plan = JobPlan.of(progress, () -> backoff.endsAt(progress), now);
        plan.retryAt().ifPresent(at -> controller.enqueueAt(job.key(), at));
        SlowStart.forEach(
                plan.surplus(),
                pod -> {
                    podControl.deleteUncounted(job, pod);
                    counts.deleted(pod);
                });
        SlowStart.forEach(
                plan.newPods(),
                pod -> {
                    podControl.create(job, pod);
                    counts.created();
                });
    }

    /// Writes the interim condition before it deletes a pod, so that these deletions can't change
    /// the outcome after an interruption. The final condition waits until all pods have ended.
    private void finish(JobProgress progress, JobStatusWriter status, JobOutcome outcome) {
        var counts = new JobPodCounts(progress);
        status.recordInterim(outcome);
        status.recordCounts(counts);
        List<JobPod> released = progress.releasable(true);
        count(
                status,
                released,
                pod -> (pod.isFailed() || !outcome.succeeded()) && !pod.isIgnored());
        boolean allReleased = released.size() == progress.tracked().size();
        if (allReleased && progress.active().isEmpty() && progress.terminating().isEmpty()) {
            status.writeFinal(outcome);
            return;
        }
        status.write();
        if (allReleased) {
            SlowStart.forEach(progress.active(), pod -> podControl.delete(progress.job(), pod));
        }
    }

    /// The first two writes of counting. The third is the next write of the status.
    private void count(JobStatusWriter status, List<JobPod> pods, Predicate<JobPod> isFailure) {
        if (!pods.isEmpty()) {
            status.addUncounted(pods, isFailure);
            status.write();
            SlowStart.forEach(pods, podControl::release);
        }
        status.countReleased(pods);
    }
}
