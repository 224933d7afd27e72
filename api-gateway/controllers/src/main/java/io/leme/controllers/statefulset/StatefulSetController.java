package io.leme.controllers.statefulset;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.Change;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.ObjectController;
import io.leme.controllers.informer.StatusEdits;
import io.leme.controllers.owner.Ownership;
import io.leme.controllers.owner.RevisionHistory;
import io.leme.controllers.owner.Revisions;
import io.leme.controllers.owner.SlowStart;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.selector.LabelSelector;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/// Keeps the pods, claims, revisions and status of each StatefulSet as its spec says.
public final class StatefulSetController extends ObjectController {
    private static final int WORKERS = 5;

    private final Ownership ownership;
    private final RevisionHistory history;
    private final StatefulPods podWrites;

    private StatefulSetController(ControllerContext context) {
        super(context, ApiKind.STATEFUL_SET, WORKERS, "statefulset-controller");
        this.ownership = new Ownership(client, context.informer(ApiKind.POD));
        this.history = new RevisionHistory(context, client, "controller.kubernetes.io/hash");
        var claims = new StatefulClaims(client, context.informer(ApiKind.VOLUME_CLAIM), events);
        this.podWrites = new StatefulPods(client, events, claims);
    }

    public static void register(ControllerContext context) {
        new StatefulSetController(context).watch();
    }

    private void watch() {
        controller.watch(objects);
        ownership.watch(context, controller, objects);
        history.watch(context, controller, objects);
        context.listen(context.informer(ApiKind.POD), this::podChanged);
        context.listen(context.informer(ApiKind.VOLUME_CLAIM), this::claimChanged);
    }

    /// A set may wait for the name of a pod that is not its own.
    private void podChanged(Change change) {
        if (change instanceof Change.Deleted(KubeObject pod)) {
            objects.get(pod.namespace(), StatefulSet.parentName(pod))
                    .ifPresent(set -> controller.enqueue(set.key()));
        }
    }

    /// A set may wait until a claim is gone, or is released by a deleted pod.
    private void claimChanged(Change change) {
        if (!(change instanceof Change.Added) && change.affects(KubeObject::controller)) {
            objects.in(change.object().namespace()).stream()
                    .filter(set -> StatefulClaims.isOf(StatefulSet.of(set), change.object()))
                    .forEach(set -> controller.enqueue(set.key()));
        }
    }

    @Override
    protected void sync(KubeObject object) {
        StatefulSet set = StatefulSet.of(object);
        LabelSelector selector = object.podSelector();
        List<KubeObject> pods =
                ownership.claim(
                        object,
                        pod ->
                                pod.matches(selector)
                                        && StatefulSet.parentName(pod).equals(object.name()));
        Instant now = context.now();
        if (object.isTerminating()) {
            history.read(object)
                    .map(revisions -> status(set, revisions, pods, Set.of(), now))
                    .ifPresent(status -> client.updateStatus(object, status));
            return;
        }
        Revisions revisions = history.record(object);
        Set<KubeObject> deleted = ConcurrentHashMap.newKeySet();
        scheduleNextChange(set, pods, now);
        try {
            var steps = StatefulSetPlan.of(set, pods, revisions.latest().name(), now);
            carryOut(steps, set, revisions, deleted);
        } finally {
            client.updateStatus(object, status(set, revisions, pods, deleted, now));
        }
        trimHistory(set, revisions, pods);
    }

    private void carryOut(
            StatefulSetPlan.Steps steps,
            StatefulSet set,
            Revisions revisions,
            Set<KubeObject> deleted) {
        Consumer<KubeObject> delete =
                pod -> {
                    podWrites.delete(set, pod);
                    deleted.add(pod);
                };
        KubeObject current = currentRevision(set, revisions);
        SlowStart.forEach(steps.deleteEnded(), delete);
        steps.repair().forEach(pod -> podWrites.repair(set, pod));
        SlowStart.forEach(
                steps.create(),
                ordinal ->
                        podWrites.create(
                                set,
                                ordinal,
                                set.staysCurrent(ordinal) ? current : revisions.latest()));
        SlowStart.forEach(steps.delete(), delete);
    }

    private void scheduleNextChange(StatefulSet set, List<KubeObject> pods, Instant now) {
        pods.stream()
                .map(pod ->
                        pod.asPod().isTerminal()
                                ? StatefulSet.replaceableAt(pod)
                                : pod.asPod().availableAt(set.minReadySeconds()).orElse(now))
                .filter(now::isBefore)
                .min(Comparator.naturalOrder())
                .ifPresent(at -> controller.enqueueAt(set.object().key(), at));
    }

    /// Revisions that are in use do not count against the limit.
    private void trimHistory(StatefulSet set, Revisions revisions, List<KubeObject> pods) {
        Set<String> used = new HashSet<>();
        used.add(currentRevision(set, revisions).name());
        pods.forEach(pod -> used.add(pod.labels().path(StatefulSet.REVISION_LABEL).asText("")));
        history.deleteOldest(
                revisions.older().stream().filter(each -> !used.contains(each.name())).toList(),
                set.revisionHistoryLimit());
    }

    /// @param deleted the pods among `pods` that this sync has deleted
    private static ObjectNode status(
            StatefulSet set,
            Revisions revisions,
            List<KubeObject> pods,
            Set<KubeObject> deleted,
            Instant now) {
        List<KubeObject> staying =
                pods.stream()
                        .filter(pod -> !pod.isTerminating() && !deleted.contains(pod))
                        .toList();
        String update = revisions.latest().name();
        long updated = countOfRevision(staying, update);
        long ready = pods.stream().filter(StatefulSet::isRunningAndReady).count();
        boolean complete =
                set.isRolling()
                        && LongStream.of(updated, ready, pods.size())
                                .allMatch(count -> count == set.replicas());
        String current = complete ? update : currentRevision(set, revisions).name();

        ObjectNode status = JsonNodeFactory.instance.objectNode();
        status.put("observedGeneration", set.object().generation()).put("replicas", pods.size());
        StatusEdits.putCount(status, "readyReplicas", ready);
        StatusEdits.putCount(status, "currentReplicas", countOfRevision(staying, current));
        StatusEdits.putCount(status, "updatedReplicas", updated);
        status.put("currentRevision", current).put("updateRevision", update);
        status.put("collisionCount", revisions.collisionCount());
        StatusEdits.keepConditions(status, set.object());
        return status.put(
                "availableReplicas",
                pods.stream().filter(pod -> set.isAvailable(pod, now)).count());
    }

    private static KubeObject currentRevision(StatefulSet set, Revisions revisions) {
        return revisions.namedOrLatest(set.object().status().path("currentRevision").asText(""));
    }

    private static long countOfRevision(List<KubeObject> pods, String revision) {
        return pods.stream()
                .filter(pod -> revision.equals(pod.label(StatefulSet.REVISION_LABEL)))
                .count();
    }
}
