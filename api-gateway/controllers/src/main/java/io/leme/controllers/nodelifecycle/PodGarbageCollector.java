package io.leme.controllers.nodelifecycle;

import io.leme.controllers.informer.Controller;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.InformerEvent;
import io.leme.controllers.informer.ObjectController;
import io.leme.controllers.informer.ObjectIndex;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.clock.MonotonicTime;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.placement.Taint;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/// Deletes pods without a grace period: those of deleted nodes, terminating ones that have no node
/// or one that is out of service, and the oldest terminated ones when there are too many. A pod
/// that has not ended is first marked as failed, so that its owner can count it.
public final class PodGarbageCollector extends ObjectController {
    private static final String NAME = "pod-garbage-collector";
    private static final NamespacedName TERMINATED = new NamespacedName("", "terminated");

    private static final int WORKERS = 4;

    /// The default of `--terminated-pod-gc-threshold`.
    private static final int MAX_TERMINATED = 12_500;

    /// A node that is back within this time keeps its pods.
    private static final Duration QUARANTINE = Duration.ofSeconds(40);

    /// Evicted pods go first, because they say the least about their workload.
    private static final Comparator<KubeObject> DELETION_ORDER =
            Comparator.<KubeObject, Boolean>comparing(
                            pod -> !pod.status().path("reason").asText("").equals("Evicted"))
                    .thenComparing(KubeObject::created)
                    .thenComparing(KubeObject::name);

    private final int maxTerminated;
    private final Informer nodes;
    private final Controller selection;

    /// The pods that have ended and are not being deleted.
    private final Set<NamespacedName> terminated = ConcurrentHashMap.newKeySet();

    /// The uids of those among them that are to go.
    private volatile Set<String> surplus = Set.of();

    private PodGarbageCollector(ControllerContext context, int maxTerminated) {
        super(context, ApiKind.POD, WORKERS, NAME);
        this.maxTerminated = maxTerminated;
        this.nodes = context.informer(ApiKind.NODE);
        this.selection = context.controller(NAME + "-terminated", 1, _ -> selectSurplus());
    }

    public static void register(ControllerContext context) {
        register(context, MAX_TERMINATED);
    }

    static void register(ControllerContext context, int maxTerminated) {
        var collector = new PodGarbageCollector(context, maxTerminated);
        collector.controller.watchRelated(collector.nodes, collector::podsAffectedBy);
        context.listen(collector.objects, collector::podChanged);
    }

    private List<KubeObject> podsAffectedBy(InformerEvent ofNode) {
        return ofNode.affects(Taint::isOutOfService)
                ? objects.indexed(ObjectIndex.NODE_NAME, ofNode.object().name())
                : List.of();
    }

    private void podChanged(InformerEvent change) {
        KubeObject pod = change.object();
        if (lacksNode(pod) || terminatesWithoutKubelet(pod)) {
            controller.enqueue(pod.key());
        }
        if (change instanceof InformerEvent.Deleted
                || pod.isTerminating()
                || !pod.asPod().isTerminal()) {
            terminated.remove(pod.key());
        } else if (terminated.add(pod.key()) && terminated.size() > maxTerminated) {
            selection.enqueue(TERMINATED);
        }
    }

    private boolean lacksNode(KubeObject pod) {
        return pod.asPod().isScheduled() && nodes.get("", pod.asPod().nodeName()).isEmpty();
    }

    private boolean terminatesWithoutKubelet(KubeObject pod) {
        return pod.isTerminating()
                && (!pod.asPod().isScheduled()
                        || nodes.get("", pod.asPod().nodeName())
                                .filter(Taint::isOutOfService)
                                .isPresent());
    }

    @Override
    protected void sync(KubeObject pod) {
        var patch = new PodStatusPatch(pod);
        if (isSurplus(pod) || terminatesWithoutKubelet(pod)) {
            remove(pod, patch);
        } else if (lacksNode(pod) && isNodeGone(pod)) {
            remove(
                    pod,
                    patch.disrupted(
                            "DeletionByPodGC", "PodGC: node no longer exists", context.now()));
        }
    }

    private boolean isSurplus(KubeObject pod) {
        return surplus.contains(pod.uid())
                && pod.asPod().isTerminal()
                && terminated.size() > maxTerminated;
    }

    /// Each pod has a quarantine of its own, or its replacements would be deleted in a loop. Then
    /// the server is asked, because the informer may lag.
    private boolean isNodeGone(KubeObject pod) {
        MonotonicTime missed = controller.since(pod.key(), pod.uid());
        return controller.dueOrRequeue(pod.key(), missed.plus(QUARANTINE))
                && client.find(ApiKind.NODE, new NamespacedName("", pod.asPod().nodeName()))
                        .isEmpty();
    }

    private void selectSurplus() {
        List<KubeObject> all =
                terminated.stream()
                        .filter(key -> !objects.isUnreadable(key))
                        .flatMap(key -> objects.get(key).stream())
                        .filter(each -> each.asPod().isTerminal())
                        .sorted(DELETION_ORDER)
                        .toList();
        List<KubeObject> first = all.subList(0, Math.max(0, all.size() - maxTerminated));
        surplus = first.stream().map(KubeObject::uid).collect(Collectors.toSet());
        controller.enqueueAll(first);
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
}
