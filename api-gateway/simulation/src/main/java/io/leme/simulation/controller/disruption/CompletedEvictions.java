package io.leme.simulation.controller.disruption;

import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// The entries of `disruptedPods` whose pod is gone, until the status of their budget is written.
///
/// The pod of a StatefulSet can return under its name before the budget is synced, and within the
/// second of its eviction. The objects alone then do not tell it from the evicted pod.
///
/// Threads: any.
final class CompletedEvictions {
    private final Map<NamespacedName, Set<String>> podsByBudget = new HashMap<>();

    synchronized void noteDeletion(KubeObject budget, KubeObject pod) {
        if (budget.status().path("disruptedPods").has(pod.name())) {
            podsByBudget.computeIfAbsent(budget.key(), _ -> new HashSet<>()).add(pod.name());
        }
    }

    /// The names of the pods.
    synchronized Set<String> of(NamespacedName budget) {
        return Set.copyOf(podsByBudget.getOrDefault(budget, Set.of()));
    }

    synchronized void forgetAll() {
        podsByBudget.clear();
    }

    synchronized void forget(NamespacedName budget, Set<String> pods) {
        Set<String> noted = podsByBudget.get(budget);
        if (noted != null && noted.removeAll(pods) && noted.isEmpty()) {
            podsByBudget.remove(budget);
        }
    }
}
