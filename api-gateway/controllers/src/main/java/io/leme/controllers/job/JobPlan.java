package io.leme.controllers.job;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.owner.Deadlines;
import io.leme.controllers.owner.PodControl;
import io.leme.controllers.owner.ScaleDownOrder;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.clock.MonotonicTime;
import io.leme.machinery.meta.JsonFields;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.view.PodView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The pods that one sync of an unfinished Job deletes or creates.
record JobPlan(List<JobPod> surplus, List<ObjectNode> newPods) {
    private static final String INDEX_VARIABLE = "JOB_COMPLETION_INDEX";

    /// The API shortens a longer `generateName`, which would cut off the index.
    private static final int MAX_NAME_PREFIX = 58;

    /// @param backoffEnd of the whole job
    static JobPlan of(
            JobProgress progress,
            Optional<MonotonicTime> backoffEnd,
            Deadlines deadlines,
            Instant now) {
        JobSpec spec = progress.spec();
        int wanted = wantedActive(progress);
        List<JobPod> surplus = surplus(progress, wanted, now);
        List<JobPod> occupying = new ArrayList<>(progress.active());
        if (!spec.replacesTerminating()) {
            occupying.addAll(progress.terminating());
        }
        int missing = Math.min(wanted - occupying.size(), JobProgress.MAX_PODS_PER_SYNC);
        if (!surplus.isEmpty() || missing <= 0) {
            return new JobPlan(surplus, List.of());
        }
        if (spec.backoffLimitPerIndex().isEmpty()
                && !backoffEnd.map(deadlines::hasCome).orElse(true)) {
            return new JobPlan(List.of(), List.of());
        }
        return spec.indexed()
                ? ofIndexes(progress, pendingIndexes(progress, occupying, missing), deadlines)
                : new JobPlan(List.of(), Collections.nCopies(missing, pod(progress.job())));
    }

    private static int wantedActive(JobProgress progress) {
        JobSpec spec = progress.spec();
        if (spec.suspended()) {
            return 0;
        }
        if (spec.completions().isEmpty()) {
            return progress.succeeded() > 0 ? progress.active().size() : spec.parallelism();
        }
        return Math.clamp(
                spec.completions().getAsInt() - progress.succeeded(), 0, spec.parallelism());
    }

    /// The active pods beyond the wanted number, and those without an index of their own.
    private static List<JobPod> surplus(JobProgress progress, int wanted, Instant now) {
        boolean indexed = progress.spec().indexed();
        if (progress.active().size() <= wanted && (!indexed || haveOwnIndexes(progress.active()))) {
            return List.of();
        }
        List<JobPod> surplus = new ArrayList<>();
        Set<Integer> indexes = new HashSet<>();
        int kept = 0;
        List<KubeObject> active = progress.active().stream().map(JobPod::object).toList();
        for (KubeObject object : ScaleDownOrder.ofJob(active, now).reversed()) {
            var pod = new JobPod(object, progress.spec());
            if (kept < wanted && pod.isValid() && (!indexed || indexes.add(pod.index()))) {
                kept++;
            } else if (surplus.size() < JobProgress.MAX_PODS_PER_SYNC) {
                surplus.add(pod);
            }
        }
        return surplus;
    }

    private static boolean haveOwnIndexes(List<JobPod> pods) {
        return pods.stream().filter(JobPod::isValid).map(JobPod::index).distinct().count()
                == pods.size();
    }

    private static List<Integer> pendingIndexes(
            JobProgress progress, List<JobPod> occupying, int count) {
        var taken = new IndexSet();
        taken.addAll(progress.succeededIndexes());
        taken.addAll(progress.failedIndexes());
        occupying.stream().filter(JobPod::isValid).forEach(pod -> taken.add(pod.index()));
        return Stream.iterate(
                        taken.nextAbsent(0),
                        index -> index < progress.spec().indexCount(),
                        index -> taken.nextAbsent(index + 1))
                .limit(count)
                .toList();
    }

    private static JobPlan ofIndexes(
            JobProgress progress, List<Integer> indexes, Deadlines deadlines) {
        List<ObjectNode> pods = new ArrayList<>();
        for (int index : indexes) {
            Optional<JobPod> replaced = progress.awaitingRetry(index);
            if (replaced.map(pod -> JobBackoff.endsAt(pod.attempt(), pod.finishedAt(deadlines)))
                    .map(deadlines::hasCome)
                    .orElse(true)) {
                pods.add(indexedPod(progress.job(), index, replaced));
            }
        }
        return new JobPlan(List.of(), pods);
    }

    private static ObjectNode pod(KubeObject job) {
        ObjectNode pod = PodControl.podFrom(job, job.spec().path("template"));
        ObjectMeta meta = ObjectMeta.of(pod);
        if (!meta.finalizers().contains(JobPod.FINALIZER)) {
            meta.writable().withArrayProperty("finalizers").add(JobPod.FINALIZER);
        }
        return pod;
    }

    /// @param replaced the failed pod whose failure counts the new one continues
    private static ObjectNode indexedPod(KubeObject job, int index, Optional<JobPod> replaced) {
        ObjectNode pod = pod(job);
        ObjectNode metadata = ObjectMeta.of(pod).writable();
        String suffix = "-" + index + "-";
        int kept = Math.min(job.name().length(), MAX_NAME_PREFIX - suffix.length());
        metadata.put("generateName", job.name().substring(0, kept) + suffix);
        metadata.withObjectProperty("labels")
                .put(PodView.COMPLETION_INDEX, Integer.toString(index));
        ObjectNode annotations = metadata.withObjectProperty("annotations");
        annotations.put(PodView.COMPLETION_INDEX, Integer.toString(index));
        if (job.spec().has("backoffLimitPerIndex")) {
            annotations.put(JobPod.FAILURES, "0");
            replaced.ifPresent(before -> continueFailureCounts(annotations, before));
        }
        ObjectNode spec = pod.withObjectProperty("spec").put("hostname", job.name() + "-" + index);
        for (String list : List.of("initContainers", "containers")) {
            spec.path(list).forEach(container -> addIndexVariable((ObjectNode) container));
        }
        return pod;
    }

    private static void continueFailureCounts(ObjectNode annotations, JobPod replaced) {
        long ignored = replaced.earlierIgnoredFailures() + (replaced.isIgnored() ? 1L : 0L);
        annotations.put(JobPod.FAILURES, Long.toString(replaced.attempt() - ignored));
        if (ignored > 0) {
            annotations.put(JobPod.IGNORED_FAILURES, Long.toString(ignored));
        }
    }

    private static void addIndexVariable(ObjectNode container) {
        ArrayNode variables = container.withArrayProperty("env");
        if (JsonFields.find(variables, "name", INDEX_VARIABLE).isMissingNode()) {
            variables
                    .addObject()
                    .put("name", INDEX_VARIABLE)
                    .putObject("valueFrom")
                    .putObject("fieldRef")
                    .put("fieldPath", "metadata.labels['" + PodView.COMPLETION_INDEX + "']");
        }
    }
}
