package io.leme.controllers.daemonset;

import io.leme.machinery.apiclient.KubeObject;
import java.util.Comparator;
import java.util.List;

/// A node and the pods that a set has for it.
///
/// @param pods scheduled ones first, then the oldest first; without those that have ended and are
///   being deleted
record DaemonNode(String name, DaemonTemplate.Fit fit, List<KubeObject> pods) {
    private static final Comparator<KubeObject> ORDER =
            Comparator.<KubeObject, Boolean>comparing(pod -> !pod.asPod().isScheduled())
                    .thenComparing(KubeObject::created)
                    // Creation times are whole seconds, so an old and a new pod may tie.
                    .thenComparing(pod -> !pod.asPod().isReady())
                    .thenComparing(KubeObject::name);

    DaemonNode {
        pods = pods.size() < 2 ? pods : pods.stream().sorted(ORDER).toList();
    }

    boolean isWanted() {
        return fit == DaemonTemplate.Fit.WANTED;
    }

    /// The pods that are not being deleted.
    List<KubeObject> remaining() {
        return pods.stream().filter(pod -> !pod.isTerminating()).toList();
    }
}
