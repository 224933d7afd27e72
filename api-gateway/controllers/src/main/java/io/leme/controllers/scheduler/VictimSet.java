package io.leme.controllers.scheduler;

import io.leme.controllers.informer.Informer;
import io.leme.controllers.scheduler.model.NodeInfo;
import io.leme.controllers.scheduler.model.PodFootprint;
import io.leme.machinery.apiclient.KubeObject;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The pods that must leave a node to make room for another.
///
/// @param budgetViolations how many of them no disruption budget allows to leave
record VictimSet(NodeInfo node, List<Victim> victims, int budgetViolations) {
    /// The order of kube-scheduler: the fewest violated budgets, the lowest top priority, the
    /// lowest sum of priorities, the fewest victims, and the latest start of the most important
    /// victim.
    static final Comparator<VictimSet> LEAST_HARM =
            Comparator.comparingInt(VictimSet::budgetViolations)
                    .thenComparingInt(set -> set.mostImportant().pod().priority())
                    .thenComparingLong(VictimSet::prioritySum)
                    .thenComparingInt(set -> set.victims.size())
                    .thenComparing(set -> set.mostImportant().started(), Comparator.reverseOrder());

    /// @param object empty if the informer has already seen the pod go
    /// @param started the latest possible time if the pod has not started
    record Victim(PodFootprint pod, Optional<KubeObject> object, Instant started) {
        /// The highest priority first, then the one that has run longest.
        static final Comparator<Victim> IMPORTANCE =
                Comparator.<Victim>comparingLong(victim -> -(long) victim.pod.priority())
                        .thenComparing(Victim::started);

        static Victim of(PodFootprint pod, Informer pods) {
            Optional<KubeObject> object =
                    pods.get(pod.key()).filter(found -> found.uid().equals(pod.uid()));
            Instant started =
                    object.flatMap(found -> found.asPod().startTime()).orElse(Instant.MAX);
            return new Victim(pod, object, started);
        }
    }

    List<KubeObject> objects() {
        return victims.stream().flatMap(victim -> victim.object().stream()).toList();
    }

    private Victim mostImportant() {
        return Collections.min(victims, Victim.IMPORTANCE);
    }

    /// Counts priorities from the lowest possible one, so that each further victim raises the sum.
    private long prioritySum() {
        return victims.stream()
                .mapToLong(each -> (long) each.pod().priority() - Integer.MIN_VALUE)
                .sum();
    }
}
