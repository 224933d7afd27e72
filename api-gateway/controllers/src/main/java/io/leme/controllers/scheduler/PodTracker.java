package io.leme.controllers.scheduler;

import io.leme.controllers.informer.Informer;
import io.leme.controllers.scheduler.filter.NodeFitFilter;
import io.leme.controllers.scheduler.filter.NodeRejection;
import io.leme.controllers.scheduler.filter.Obstacle;
import io.leme.controllers.scheduler.model.AffinityTerm;
import io.leme.controllers.scheduler.model.ClusterModel;
import io.leme.controllers.scheduler.model.NodeInfo;
import io.leme.controllers.scheduler.model.PendingPod;
import io.leme.controllers.scheduler.model.PodFootprint;
import io.leme.controllers.scheduler.volume.VolumePlan;
import io.leme.controllers.scheduler.volume.VolumeReservations;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Keeps the model and the queue in step with the pods, and tells the queue of each change that
/// could help a waiting pod. A pod is in the queue while it is pending, and in the model while it
/// is bound; an assumed pod is in both.
///
/// Threads: the scheduling loop.
record PodTracker(
        ClusterModel model,
        SchedulingQueue queue,
        VolumeReservations reservations,
        RetryHints hints) {
    /// @param state empty if the pod is gone
    void update(NamespacedName key, Optional<KubeObject> state) {
        Optional<KubeObject> pending = state.filter(PodTracker::needsNode);
        Optional<QueuedPod> queued = queue.get(key);
        if (pending.isPresent()
                && queued.isPresent()
                && queued.get().pod.object().uid().equals(pending.get().uid())) {
            updatePending(queued.get(), PendingPod.of(pending.get()));
            return;
        }
        queued.ifPresent(this::dequeue);
        state.filter(pod -> pod.asPod().isScheduled() && !pod.asPod().isTerminal())
                .ifPresentOrElse(
                        pod -> place(PodFootprint.of(pod), pod.asPod().nodeName()),
                        () -> remove(key));
        pending.map(PendingPod::of)
                .ifPresent(pod -> {
                    queue.add(pod);
                    nominate(pod.footprint(), PendingPod.nominatedNode(pod.object()));
                });
    }

    /// Counts a pod as being on the node before its binding is written.
    void assume(PendingPod pod, VolumePlan plan) {
        nominate(pod.footprint(), "");
        place(pod.footprint(), plan.node());
        reservations.reserve(pod.key(), plan);
    }

    /// Ends the assumption, the nomination and the volume reservations of a pending pod.
    void forget(PendingPod pod) {
        release(pod);
        remove(pod.key());
    }

    /// @param node empty to end the nomination
    void nominate(PodFootprint pod, String node) {
        model.nominate(pod, node).map(hints::afterDeparture).ifPresent(queue::hint);
    }

    private static boolean needsNode(KubeObject pod) {
        return !pod.asPod().isScheduled()
                && pod.asPod().isActive()
                && pod.spec().path("schedulerName").asText(Scheduler.NAME).equals(Scheduler.NAME)
                && pod.spec().path("schedulingGates").isEmpty();
    }

    private void updatePending(QueuedPod queued, PendingPod now) {
        KubeObject before = queued.pod.object();
        queued.pod = now;
        if (model.placement(now.key()).isPresent()) {
            return;
        }
        String written = PendingPod.nominatedNode(now.object());
        String known = model.nomination(now.key()).map(NodeInfo::name).orElse("");
        String nominated = written.equals(PendingPod.nominatedNode(before)) ? known : written;
        nominate(now.footprint(), nominated);
        if (!nominated.equals(known)
                || !before.spec().equals(now.object().spec())
                || !PendingPod.generatedClaims(before)
                        .equals(PendingPod.generatedClaims(now.object()))
                || !before.labels().equals(now.object().labels())) {
            queue.retry(queued);
        }
    }

    private void dequeue(QueuedPod queued) {
        queue.remove(queued);
        release(queued.pod);
    }

    private void release(PendingPod pod) {
        nominate(pod.footprint(), "");
        if (reservations.release(pod.key())) {
            queue.hint(other -> other.isBlockedBy(Obstacle.VOLUMES));
        }
    }

    private void place(PodFootprint pod, String node) {
        Optional<PodFootprint> sameRoom =
                model.placement(pod.key())
                        .filter(before -> before.node().name().equals(node))
                        .map(ClusterModel.Placement::pod)
                        .filter(before ->
                                before.uid().equals(pod.uid())
                                        && before.requests().equals(pod.requests()));
        if (sameRoom.isEmpty()) {
            remove(pod.key());
            queue.hint(hints.afterArrival(model.place(pod, node)));
        } else if (!sameRoom.get().equals(pod)) {
            model.place(pod, node);
            queue.hint(hints.afterChange(sameRoom.get(), pod));
        }
    }

    private void remove(NamespacedName key) {
        model.remove(key).map(hints::afterDeparture).ifPresent(queue::hint);
    }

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
                            || (queued.isBlockedBy(Obstacle.TOPOLOGY)
                                    && relates(queued.pod, other));
        }

        /// For a pod that stays on its node with the same requests.
        Predicate<QueuedPod> afterChange(PodFootprint before, PodFootprint after) {
            return queued ->
                    queued.isBlockedBy(Obstacle.TOPOLOGY)
                            && (relates(queued.pod, before) || counts(queued.pod, after));
        }

        /// A nominated pod is tried whenever a pod enters or leaves its node, because it must
        /// preempt again if another pod has taken its room, and may do so only once its victims are
        /// gone.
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
}
