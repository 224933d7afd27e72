package io.leme.controllers.statefulset;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.InformerEvent;
import io.leme.controllers.informer.ObjectController;
import io.leme.controllers.informer.StatusEdits;
import io.leme.controllers.owner.Deadlines;
import io.leme.controllers.owner.Ownership;
import io.leme.controllers.owner.RevisionHistory;
import io.leme.controllers.owner.Revisions;
import io.leme.controllers.owner.SlowStart;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.workqueue.IndependentSteps;
import io.leme.machinery.workqueue.ParallelRequests;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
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
    private void podChanged(InformerEvent change) {
        if (change instanceof InformerEvent.Deleted(KubeObject pod)) {
            objects.get(pod.namespace(), StatefulSet.parentName(pod))
                    .ifPresent(set -> controller.enqueue(set.key()));
        }
    }

    /// A set may wait until a claim is gone, or is released by a deleted pod. A new claim may need
    /// an owner.
    private void claimChanged(InformerEvent change) {
        if (change.affects(StatefulClaims.ClaimRetention::references)) {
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
        var deadlines = new Deadlines(controller, object.key());
        Set<KubeObject> available = new HashSet<>(deadlines.available(object, pods));
        available.removeIf(pod -> !StatefulSet.isRunningAndReady(pod));
        if (object.isTerminating()) {
            history.read(object)
                    .map(revisions -> status(set, revisions, pods, Set.of(), available))
                    .ifPresent(status -> client.updateStatus(object, status));
            return;
        }
        Revisions revisions = history.record(object);
        var steps =
                new StatefulSetPlan(set, pods, available, deadlines)
                        .steps(revisions.latest().name(), context.gateway().features());
        var requests = new IndependentSteps();
        Set<KubeObject> deleted = carryOut(steps, set, revisions, requests);
        client.updateStatus(object, status(set, revisions, pods, deleted, available));
        trimHistory(set, revisions, pods);
        requests.finish();
    }

    /// Deletes no pod before its claims have the right owners, because they may go with it. While
    /// new pods are refused, it gives up no running pod and no claim.
    ///
    /// @return the pods that were deleted
    private Set<KubeObject> carryOut(
            StatefulSetPlan.Steps steps,
            StatefulSet set,
            Revisions revisions,
            IndependentSteps requests) {
        KubeObject current = currentRevision(set, revisions);
        var podRefused = new AtomicBoolean();
        Consumer<Long> create =
                ordinal ->
                        podWrites.create(
                                set,
                                ordinal,
                                set.staysCurrent(ordinal) ? current : revisions.latest(),
                                podRefused);
        Consumer<KubeObject> setOwners = pod -> podWrites.claims().applyRetentionPolicy(set, pod);
        Set<KubeObject> prepared =
                new HashSet<>(ParallelRequests.attempt(requests, steps.retain(), setOwners));
        List<KubeObject> leaving = new ArrayList<>(steps.deleteEnded());
        requests.run(() -> {
            SlowStart.forEachDistinct(steps.create(), context.random(), create);
            prepared.addAll(ParallelRequests.attempt(requests, steps.discard(), setOwners));
            leaving.addAll(steps.delete());
        });
        leaving.retainAll(prepared);
        ParallelRequests.attempt(requests, steps.repair(), pod -> podWrites.repair(set, pod));
        return Set.copyOf(
                ParallelRequests.attempt(requests, leaving, pod -> podWrites.delete(set, pod)));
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
            Set<KubeObject> available) {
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
        return status.put("availableReplicas", available.size());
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
