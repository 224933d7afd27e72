package io.leme.simulation.controller.statefulset;

import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.simulation.controller.owner.Ownership;
import io.leme.simulation.controller.owner.RevisionHistory;
import io.leme.simulation.controller.owner.Revisions;
import io.leme.simulation.controller.owner.SlowStart;
import io.leme.simulation.informer.Change;
import io.leme.simulation.informer.Controller;
import io.leme.simulation.informer.ControllerContext;
import io.leme.simulation.informer.EventRecorder;
import io.leme.simulation.informer.Informer;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// Keeps the pods, claims, revisions and status of each StatefulSet as its spec says.
public final class StatefulSetController {
    private static final String NAME = "statefulset-controller";
    private static final int WORKERS = 5;

    private final ControllerContext context;
    private final ApiClient client;
    private final Informer sets;
    private final Ownership ownership;
    private final RevisionHistory history;
    private final StatefulPods podWrites;
    private final Controller controller;

    private StatefulSetController(ControllerContext context) {
        this.context = context;
        this.client = context.clientOf(NAME);
        this.sets = context.informer(ApiKind.STATEFUL_SET);
        this.ownership = new Ownership(client, context.informer(ApiKind.POD));
        this.history = new RevisionHistory(context, client, "controller.kubernetes.io/hash");
        EventRecorder events = context.events(client, NAME);
        var claims = new StatefulClaims(client, context.informer(ApiKind.VOLUME_CLAIM), events);
        this.podWrites = new StatefulPods(client, events, claims);
        this.controller =
                context.controller(NAME, WORKERS, key -> sets.get(key).ifPresent(this::sync));
    }

    public static void register(ControllerContext context) {
        new StatefulSetController(context).watch();
    }

    private void watch() {
        controller.watch(sets);
        ownership.watch(context, controller, sets);
        history.watch(context, controller, sets);
        context.listen(context.informer(ApiKind.POD), this::podChanged);
        context.listen(context.informer(ApiKind.VOLUME_CLAIM), this::claimChanged);
    }

    /// A set may wait for the name of a pod that is not its own.
    private void podChanged(Change change) {
        if (change instanceof Change.Deleted(KubeObject pod)) {
            sets.get(pod.namespace(), StatefulSet.parentName(pod))
                    .ifPresent(set -> controller.enqueue(set.key()));
        }
    }

    /// A set may wait until a claim is gone, or is released by a deleted pod.
    private void claimChanged(Change change) {
        boolean matters =
                switch (change) {
                    case Change.Added _ -> false;
                    case Change.Updated(KubeObject before, KubeObject after) ->
                            !before.controller().equals(after.controller());
                    case Change.Deleted _ -> true;
                };
        if (matters) {
            sets.in(change.object().namespace()).stream()
                    .filter(set -> StatefulClaims.isOf(StatefulSet.of(set), change.object()))
                    .forEach(set -> controller.enqueue(set.key()));
        }
    }

    private void sync(KubeObject object) {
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
                    .map(revisions -> StatefulSetStatus.of(set, revisions, pods, Set.of(), now))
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
            client.updateStatus(object, StatefulSetStatus.of(set, revisions, pods, deleted, now));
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
        KubeObject current = StatefulSetStatus.currentRevision(set, revisions);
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
        used.add(StatefulSetStatus.currentRevision(set, revisions).name());
        pods.forEach(pod -> used.add(pod.labels().path(StatefulSet.REVISION_LABEL).asText("")));
        history.deleteOldest(
                revisions.older().stream().filter(each -> !used.contains(each.name())).toList(),
                set.revisionHistoryLimit());
    }
}
