package io.leme.controllers.job;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.InformerEvent;
import io.leme.controllers.informer.ObjectController;
import io.leme.controllers.job.JobStatusWriter.JobPodCounts;
import io.leme.controllers.owner.Deadlines;
import io.leme.controllers.owner.Ownership;
import io.leme.controllers.owner.PodControl;
import io.leme.controllers.owner.SlowStart;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.view.PodView;
import io.leme.machinery.workqueue.IndependentSteps;
import io.leme.machinery.workqueue.ParallelRequests;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The controller of Jobs, and the one that releases their orphaned pods.
public final class JobController extends ObjectController {
    /// Bounds the pacing, because the counters of a Job also include pods that are long gone.
    private static final int MAX_PACED_PODS = 20_000;

    private static final int WORKERS = 4;

    private final JobPodControl podControl;
    private final JobBackoff backoff = new JobBackoff();

    private JobController(ControllerContext context) {
        super(context, ApiKind.JOB, WORKERS, "job-controller");
        this.podControl =
                new JobPodControl(
                        client, new PodControl(client, events), context.informer(ApiKind.POD));
    }

    public static void register(ControllerContext context) {
        var self = new JobController(context);
        context.onReset(self.backoff::forgetAll);
        context.listen(self.objects, change -> self.enqueue(change.object()));
        context.listen(context.informer(ApiKind.POD), self::podChanged);
        OrphanedJobPods.register(context);
    }

    @Override
    protected void forget(NamespacedName key) {
        backoff.forget(key);
    }

    @Override
    protected void sync(KubeObject job) {
        NamespacedName key = job.key();
        if (Jobs.isFinished(job) || Jobs.isManagedByOther(job)) {
            backoff.forget(key);
            return;
        }
        Instant now = context.now();
        var progress = new JobProgress(job, JobSpec.of(job.spec()), podControl.claim(job));
        var status = new JobStatusWriter(client, events, progress, now);
        var deadlines = new Deadlines(controller, key);
        var requests = new IndependentSteps();
        JobOutcome.of(progress, status.isOverdue(deadlines))
                .ifPresentOrElse(
                        outcome -> finish(progress, status, outcome, requests),
                        () -> run(progress, status, deadlines, requests));
        requests.finish();
    }

    private void run(
            JobProgress progress,
            JobStatusWriter status,
            Deadlines deadlines,
            IndependentSteps requests) {
        KubeObject job = progress.job();
        backoff.remember(progress, deadlines);
        var counts = new JobPodCounts(progress);
        if (!job.isTerminating()) {
            status.recordSuspension();
            requests.run(() -> scale(progress, counts, deadlines));
        }
        status.recordCounts(counts);
        count(status, progress.releasable(job.isTerminating()), JobPod::countsAsFailure, requests);
        status.write();
    }

    private void scale(JobProgress progress, JobPodCounts counts, Deadlines deadlines) {
        KubeObject job = progress.job();
        JobPlan plan =
                JobPlan.of(progress, backoff.endsAt(progress, deadlines), deadlines, context.now());
        ParallelRequests.send(
                plan.surplus(),
                pod -> {
                    podControl.deleteUncounted(job, pod);
                    counts.deleted(pod);
                });
        Consumer<ObjectNode> create =
                pod -> {
                    podControl.control().create(job, pod);
                    counts.created();
                };
        if (progress.spec().indexed()) {
            SlowStart.forEachDistinct(plan.newPods(), context.random(), create);
        } else {
            SlowStart.forEach(plan.newPods(), create);
        }
    }

    /// Writes the interim condition before it deletes a pod, so that these deletions can't change
    /// the outcome after an interruption. The final condition waits until all pods have ended.
    private void finish(
            JobProgress progress,
            JobStatusWriter status,
            JobOutcome outcome,
            IndependentSteps requests) {
        var counts = new JobPodCounts(progress);
        status.recordInterim(outcome);
        status.recordCounts(counts);
        List<JobPod> listed = progress.releasable(true);
        int released =
                count(
                        status,
                        listed,
                        pod -> (pod.isFailed() || !outcome.succeeded()) && !pod.isIgnored(),
                        requests);
        boolean allReleased = released == progress.tracked().size();
        if (allReleased && progress.active().isEmpty() && progress.terminating().isEmpty()) {
            status.writeFinal(outcome);
            return;
        }
        status.write();
        if (listed.size() == progress.tracked().size()) {
            ParallelRequests.attempt(
                    requests, progress.active(), pod -> podControl.delete(progress.job(), pod));
        }
    }

    /// The first two writes of counting. The third is the next write of the status.
    ///
    /// @return how many pods have lost their finalizer
    private int count(
            JobStatusWriter status,
            List<JobPod> pods,
            Predicate<JobPod> isFailure,
            IndependentSteps requests) {
        if (!pods.isEmpty()) {
            status.addUncounted(pods, isFailure);
            status.write();
        }
        List<JobPod> released = ParallelRequests.attempt(requests, pods, podControl::release);
        status.countReleased(released);
        return released.size();
    }

    private void podChanged(InformerEvent change) {
        KubeObject pod = change.object();
        if (change instanceof InformerEvent.Updated(KubeObject before, _)
                && !Ownership.affectsClaim(change)) {
            if (pod.controller().filter(owner -> owner.is(ApiKind.JOB)).isPresent()
                    && !countsAlike(before, pod)) {
                enqueueOwner(pod);
            }
            return;
        }
        change.states().forEach(this::enqueueOwner);
        if (pod.controller().isEmpty() && !pod.isTerminating()) {
            objects.in(pod.namespace()).stream()
                    .filter(job -> !Jobs.isFinished(job) && pod.matches(job.podSelector()))
                    .forEach(this::enqueue);
        }
    }

    private static boolean countsAlike(KubeObject before, KubeObject after) {
        return before.isTerminating() == after.isTerminating()
                && before.asPod().isTerminal() == after.asPod().isTerminal()
                && before.asPod().isReady() == after.asPod().isReady()
                && JobPod.isTracked(before) == JobPod.isTracked(after)
                && JobPod.restarts(before) == JobPod.restarts(after)
                && before.annotation(PodView.COMPLETION_INDEX)
                        .equals(after.annotation(PodView.COMPLETION_INDEX));
    }

    private void enqueueOwner(KubeObject pod) {
        objects.ownerOf(pod).ifPresent(this::enqueue);
    }

    private void enqueue(KubeObject job) {
        long pods =
                Stream.of("active", "succeeded", "failed")
                        .mapToLong(count -> job.status().path(count).asLong())
                        .sum();
        controller.enqueuePaced(job.key(), (int) Math.min(pods, MAX_PACED_PODS));
    }
}
