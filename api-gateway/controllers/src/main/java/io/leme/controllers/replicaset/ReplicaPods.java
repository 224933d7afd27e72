package io.leme.controllers.replicaset;

import io.leme.controllers.owner.Ownership;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.selector.LabelSelector;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// The pods of a set during a sync. It includes the sync's own creations and deletions, so that the
/// status that follows them is not out of date at once.
///
/// Threads: any, because requests are sent in parallel.
final class ReplicaPods {
    private final Set<KubeObject> active;
    private final List<KubeObject> terminal = new ArrayList<>();
    private int terminating;

    private ReplicaPods(int expectedSize) {
        this.active = LinkedHashSet.newLinkedHashSet(expectedSize);
    }

    /// Adopts and releases only active pods, as Kubernetes does.
    static ReplicaPods claim(Ownership ownership, KubeObject set, LabelSelector selector) {
        List<KubeObject> claimed =
                ownership.claim(
                        set,
                        pod ->
                                pod.asPod().isActive()
                                        ? pod.matches(selector)
                                        : pod.isControlledBy(set));
        var own = new ReplicaPods(claimed.size());
        for (KubeObject pod : claimed) {
            if (pod.asPod().isActive()) {
                own.active.add(pod);
            } else if (pod.asPod().isTerminal()) {
                own.terminal.add(pod);
            } else if (pod.matches(selector)) {
                own.terminating++;
            }
        }
        return own;
    }

    synchronized List<KubeObject> active() {
        return List.copyOf(active);
    }

    synchronized int terminating() {
        return terminating;
    }

    /// The number of pods that were created in the current second, and have already ended.
    long terminalCreatedThisSecond(Instant now) {
        String second = KubernetesTime.seconds(now);
        return terminal.stream()
                .filter(pod -> second.equals(pod.metadata().path("creationTimestamp").textValue()))
                .count();
    }

    synchronized void created(KubeObject pod) {
        active.add(pod);
    }

    /// Counts the pod as terminating. If it is gone already, the next sync corrects that.
    synchronized void deleted(KubeObject pod) {
        active.remove(pod);
        terminating++;
    }
}
