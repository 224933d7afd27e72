package io.leme.simulation.controller.job;

import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.view.PodView;
import io.leme.simulation.controller.owner.SyncPacing;
import io.leme.simulation.informer.Change;
import io.leme.simulation.informer.Informer;
import java.util.stream.Stream;

/// Decides which changes cause the sync of a Job, and when.
record JobTriggers(Informer jobs, SyncPacing pacing) {
    /// The counters also include pods that are long gone.
    private static final int MAX_PACED_PODS = 20_000;

    void jobChanged(Change change) {
        enqueue(change.object());
    }

    void podChanged(Change change) {
        KubeObject pod = change.object();
        if (change instanceof Change.Updated(KubeObject before, _) && isClaimedAlike(before, pod)) {
            if (pod.controller().filter(owner -> owner.is(ApiKind.JOB)).isPresent()
                    && !countsAlike(before, pod)) {
                enqueueOwner(pod);
            }
            return;
        }
        change.states().forEach(this::enqueueOwner);
        if (pod.controller().isEmpty() && !pod.isTerminating()) {
            jobs.in(pod.namespace()).stream()
                    .filter(job -> !Jobs.isFinished(job) && pod.matches(job.podSelector()))
                    .forEach(this::enqueue);
        }
    }

    private static boolean isClaimedAlike(KubeObject before, KubeObject after) {
        return before.controller().equals(after.controller())
                && before.labels().equals(after.labels());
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
        pod.controller()
                .filter(owner -> owner.is(ApiKind.JOB))
                .flatMap(owner -> jobs.get(pod.namespace(), owner.name()))
                .ifPresent(this::enqueue);
    }

    private void enqueue(KubeObject job) {
        long pods =
                Stream.of("active", "succeeded", "failed")
                        .mapToLong(count -> job.status().path(count).asLong())
                        .sum();
        pacing.enqueue(job.key(), (int) Math.min(pods, MAX_PACED_PODS));
    }
}
