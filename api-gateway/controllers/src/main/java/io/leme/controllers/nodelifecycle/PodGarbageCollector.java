package io.leme.controllers.nodelifecycle;

import io.leme.controllers.informer.Change;
import io.leme.controllers.informer.Controller;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.ObjectIndex;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.placement.Taint;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Deletes pods without a grace period: those of deleted nodes, terminating ones that have no node
/// or one that is out of service, and the oldest terminated ones when there are too many. A pod
/// that has not ended is first marked as failed, so that its owner can count it.
final class PodGarbageCollector {
    private static final String NAME = "pod-garbage-collector";
    private static final NamespacedName TERMINATED = new NamespacedName("", "terminated");

    private static final int WORKERS = 4;

    /// A node that is back within this time keeps its pods.
    private static final Duration QUARANTINE = Duration.ofSeconds(40);

    /// Evicted pods go first, because they say the least about their workload.
    private static final Comparator<KubeObject> DELETION_ORDER =
            Comparator.<KubeObject, Boolean>comparing(
                            pod -> !pod.status().path("reason").asText("").equals("Evicted"))
                    .thenComparing(KubeObject::created)
                    .thenComparing(KubeObject::name);

    private final ControllerContext context;
    private final int maxTerminated;
    private final ApiClient client;
    private final Informer nodes;
    private final Informer pods;
    private final Controller byNode;
    private final Controller unscheduled;
    private final Controller surplus;

    /// The pods that have ended and are not being deleted.
    private final Set<NamespacedName> terminated = ConcurrentHashMap.newKeySet();

    /// The nodes that have pods but do not exist.
    private final Map<NamespacedName, Instant> missingSince = new ConcurrentHashMap<>();

    private PodGarbageCollector(ControllerContext context, int maxTerminated) {
        this.context = context;
        this.maxTerminated = maxTerminated;
        this.client = context.clientOf(NAME);
        this.nodes = context.informer(ApiKind.NODE);
        this.pods = context.informer(ApiKind.POD);
        this.byNode = context.controller(NAME + "-nodes", WORKERS, this::syncNode);
        this.unscheduled =
                context.controller(
                        NAME + "-unscheduled",
                        WORKERS,
                        key ->
                                pods.get(key)
                                        .filter(PodGarbageCollector::isUnscheduledAndTerminating)
                                        .ifPresent(this::remove));
        this.surplus = context.controller(NAME + "-terminated", 1, _ -> removeSurplus());
    }

    static void register(ControllerContext context, int maxTerminated) {
        var collector = new PodGarbageCollector(context, maxTerminated);
        collector.byNode.watch(
                collector.nodes,
                change ->
                        !(change instanceof Change.Updated)
                                || Taint.isOutOfService(change.object()));
        context.listen(collector.pods, collector::podChanged);
    }

    private void podChanged(Change change) {
        KubeObject pod = change.object();
        String node = pod.asPod().nodeName();
        if (isUnscheduledAndTerminating(pod)) {
            unscheduled.enqueue(pod.key());
        } else if (!node.isEmpty()
                && nodes.get("", node)
                        .map(found -> pod.isTerminating() && Taint.isOutOfService(found))
                        .orElse(true)) {
            byNode.enqueue(new NamespacedName("", node));
        }
        if (change instanceof Change.Deleted || pod.isTerminating() || !pod.asPod().isTerminal()) {
            terminated.remove(pod.key());
        } else if (terminated.add(pod.key()) && terminated.size() > maxTerminated) {
            surplus.enqueue(TERMINATED);
        }
    }

    private void syncNode(NamespacedName key) {
        Optional<KubeObject> node = nodes.get(key);
        List<KubeObject> onNode = pods.indexed(ObjectIndex.NODE_NAME, key.name());
        if (node.isEmpty() && !onNode.isEmpty()) {
            removeOrphans(key, onNode);
            return;
        }
        missingSince.remove(key);
        if (node.filter(Taint::isOutOfService).isPresent()) {
            onNode.stream().filter(KubeObject::isTerminating).forEach(this::remove);
        }
    }

    private void removeOrphans(NamespacedName node, List<KubeObject> orphans) {
        Instant now = context.now();
        Instant due = missingSince.computeIfAbsent(node, _ -> now).plus(QUARANTINE);
        if (byNode.dueOrRequeue(node, due) && client.find(ApiKind.NODE, node).isEmpty()) {
            String message = "PodGC: node no longer exists";
            for (KubeObject pod : orphans) {
                remove(pod, new PodStatusPatch(pod).disrupted("DeletionByPodGC", message, now));
            }
            // Pods that replace these get a new quarantine, or they would be replaced in a loop.
            missingSince.remove(node);
        }
    }

    private void removeSurplus() {
        List<KubeObject> all =
                terminated.stream()
                        .flatMap(key -> pods.get(key).stream())
                        .filter(each -> each.asPod().isTerminal())
                        .toList();
        all.stream()
                .sorted(DELETION_ORDER)
                .limit(Math.max(0, all.size() - maxTerminated))
                .forEach(this::remove);
    }

    private void remove(KubeObject pod) {
        remove(pod, new PodStatusPatch(pod));
    }

    private void remove(KubeObject pod, PodStatusPatch patch) {
        if (!pod.asPod().isTerminal()) {
            patch.failed().send(client);
        }
        // A pod whose grace period is already zero waits only for its finalizers.
        if (pod.metadata().path("deletionGracePeriodSeconds").asLong(1) > 0) {
            client.deleteNow(pod);
        }
    }

    private static boolean isUnscheduledAndTerminating(KubeObject pod) {
        return pod.isTerminating() && !pod.asPod().isScheduled();
    }
}
