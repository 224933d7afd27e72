package io.leme.simulation.scheduler;

import io.leme.simulation.informer.Informer;
import io.leme.simulation.scheduler.filter.NodeFitFilter;
import io.leme.simulation.scheduler.filter.NodeRejection;
import io.leme.simulation.scheduler.filter.Obstacle;
import io.leme.simulation.scheduler.model.AffinityTerm;
import io.leme.simulation.scheduler.model.ClusterModel;
import io.leme.simulation.scheduler.model.NodeInfo;
import io.leme.simulation.scheduler.model.PendingPod;
import io.leme.simulation.scheduler.model.PodFootprint;
import java.util.Set;
import java.util.function.Predicate;

/// Says which waiting pods the arrival, departure or change of another pod could help.
record RetryHints(Informer namespaces) {
    Predicate<QueuedPod> afterArrival(ClusterModel.Placement arrived) {
        return queued ->
                isNominatedFor(queued.pod, arrived.node())
                        || (queued.isBlockedBy(Obstacle.TOPOLOGY)
                                && counts(queued.pod, arrived.pod()));
    }

    Predicate<QueuedPod> afterDeparture(ClusterModel.Placement departed) {
        PodFootprint other = departed.pod();
        boolean hadVolumes = !other.claims().isEmpty() || !other.disks().isEmpty();
        return queued ->
                isNominatedFor(queued.pod, departed.node())
                        || (queued.isBlockedBy(Obstacle.ROOM) && mayHaveRoom(queued, departed))
                        || (queued.isBlockedBy(Obstacle.VOLUMES) && hadVolumes)
                        || (queued.isBlockedBy(Obstacle.TOPOLOGY) && relates(queued.pod, other));
    }

    /// For a pod that stays on its node with the same requests.
    Predicate<QueuedPod> afterChange(PodFootprint before, PodFootprint after) {
        return queued ->
                queued.isBlockedBy(Obstacle.TOPOLOGY)
                        && (relates(queued.pod, before) || counts(queued.pod, after));
    }

    /// A nominated pod is tried whenever a pod enters or leaves its node, because it must preempt
    /// again if another pod has taken its room, and may do so only once its victims are gone.
    private static boolean isNominatedFor(PendingPod pod, NodeInfo node) {
        return node.nominated().contains(pod.footprint());
    }

    /// Whether the pod fits the node now, or preemption could now make it fit.
    private static boolean mayHaveRoom(QueuedPod queued, ClusterModel.Placement departed) {
        PendingPod pod = queued.pod;
        Set<String> delegated =
                queued.isBlockedBy(Obstacle.DEVICES)
                        ? pod.footprint().requests().others().keySet()
                        : Set.of();
        NodeInfo node = departed.node();
        NodeRejection rejection = new NodeFitFilter(pod, delegated).check(node);
        if (rejection == null || !rejection.preemptionMayHelp()) {
            return rejection == null;
        }
        return departed.pod().priority() >= pod.priority() && node.hasPodBelow(pod.priority());
    }

    private boolean relates(PendingPod pod, PodFootprint other) {
        return counts(pod, other)
                || repels(pod.footprint(), other)
                || repels(other, pod.footprint());
    }

    private boolean counts(PendingPod pod, PodFootprint other) {
        return pod.spreadConstraints().stream()
                        .anyMatch(each -> each.required() && each.pods().contains(other))
                || selects(pod.footprint(), AffinityTerm.Kind.REQUIRED_AFFINITY, other);
    }

    private boolean repels(PodFootprint pod, PodFootprint other) {
        return selects(pod, AffinityTerm.Kind.REQUIRED_ANTI_AFFINITY, other);
    }

    private boolean selects(PodFootprint pod, AffinityTerm.Kind kind, PodFootprint other) {
        return pod.affinityTerms().stream()
                .anyMatch(term -> term.kind() == kind && term.selects(other, namespaces));
    }
}
