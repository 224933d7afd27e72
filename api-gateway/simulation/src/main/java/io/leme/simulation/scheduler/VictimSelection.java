package io.leme.simulation.scheduler;

import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.simulation.informer.Informer;
import io.leme.simulation.scheduler.VictimSet.Victim;
import io.leme.simulation.scheduler.filter.FilterChain;
import io.leme.simulation.scheduler.filter.NodeRejection;
import io.leme.simulation.scheduler.model.Counts;
import io.leme.simulation.scheduler.model.NodeInfo;
import io.leme.simulation.scheduler.model.PodFootprint;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Finds out which pods must leave a node so that a pod passes its filters. Each method undoes its
/// changes to the node.
record VictimSelection(FilterChain filters, Informer pods, Informer budgets) {
    /// @return null if the pod would fit once all pods of lower priority are gone
    @Nullable NodeRejection checkWithoutLowerPods(NodeInfo node) {
        List<PodFootprint> lower = lowerPods(node);
        lower.forEach(pod -> filters.supposeRemoved(pod, node));
        try {
            return filters.check(node);
        } finally {
            lower.forEach(pod -> filters.supposeAdded(pod, node));
        }
    }

    /// Removes all pods of lower priority, and puts back each that still leaves room: first those
    /// that a budget protects, and the more important before the others.
    ///
    /// @param node has passed [#checkWithoutLowerPods]
    VictimSet fewestOn(NodeInfo node) {
        List<Victim> lower =
                lowerPods(node).stream()
                        .map(pod -> Victim.of(pod, pods))
                        .sorted(Victim.IMPORTANCE)
                        .collect(Collectors.toCollection(ArrayList::new));
        Set<NamespacedName> guarded = guardedByBudgets(lower);
        lower.sort(Comparator.comparing(victim -> !guarded.contains(victim.pod().key())));
        SequencedMap<NamespacedName, Victim> removed = new LinkedHashMap<>();
        try {
            for (Victim victim : lower) {
                filters.supposeRemoved(victim.pod(), node);
                removed.put(victim.pod().key(), victim);
            }
            for (Victim victim : lower) {
                filters.supposeAdded(victim.pod(), node);
                removed.remove(victim.pod().key());
                if (filters.check(node) != null) {
                    filters.supposeRemoved(victim.pod(), node);
                    removed.put(victim.pod().key(), victim);
                }
            }
            guarded.retainAll(removed.keySet());
            return new VictimSet(node, List.copyOf(removed.values()), guarded.size());
        } finally {
            removed.values().forEach(victim -> filters.supposeAdded(victim.pod(), node));
        }
    }

    private List<PodFootprint> lowerPods(NodeInfo node) {
        return node.pods().stream()
                .filter(pod -> pod.priority() < filters.pod().priority())
                .toList();
    }

    /// The pods that would exceed a budget if all were removed in this order.
    private Set<NamespacedName> guardedByBudgets(List<Victim> victims) {
        var disruptions = new Counts<NamespacedName>();
        Set<NamespacedName> guarded = new HashSet<>();
        for (Victim victim : victims) {
            for (KubeObject budget : budgets.in(victim.pod().key().namespace())) {
                if (chargesFor(budget, victim.pod())) {
                    disruptions.add(budget.key(), 1);
                    if (disruptions.get(budget.key())
                            > budget.status().path("disruptionsAllowed").asInt()) {
                        guarded.add(victim.pod().key());
                    }
                }
            }
        }
        return guarded;
    }

    /// As in kube-scheduler, a budget with an empty selector protects no pod from preemption.
    private static boolean chargesFor(KubeObject budget, PodFootprint pod) {
        LabelSelector selector = budget.podSelector();
        return !selector.isEverything()
                && pod.matches(selector)
                && !budget.status().path("disruptedPods").has(pod.key().name());
    }
}
