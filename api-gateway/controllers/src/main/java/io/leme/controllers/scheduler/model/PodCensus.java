package io.leme.controllers.scheduler.model;

import io.leme.machinery.meta.NamespacedName;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;

/// Counts the placed pods in the ways that filters and scores ask for, so that a scheduling attempt
/// does not visit each pod. The counts that it returns must not be changed.
public final class PodCensus {
    /// Each selection that is kept costs one match whenever a pod comes or goes.
    private static final int MAX_SELECTIONS = 128;

    private final Collection<NodeInfo> nodes;
    private final SequencedMap<PodSelection, Counts<NodeInfo>> selections = new LinkedHashMap<>();
    private final Map<AffinityTerm, Counts<NodeInfo>> termHolders = new HashMap<>();
    private final Counts<NamespacedName> claimUsers = new Counts<>();

    /// @param nodes a view that follows the model
    PodCensus(Collection<NodeInfo> nodes) {
        this.nodes = nodes;
    }

    /// How many of the selected pods each node has.
    public Counts<NodeInfo> selected(PodSelection selection) {
        Counts<NodeInfo> known = selections.get(selection);
        Counts<NodeInfo> counts = known == null ? countAll(selection) : known;
        selections.putLast(selection, counts);
        if (selections.size() > MAX_SELECTIONS) {
            selections.pollFirstEntry();
        }
        return counts;
    }

    /// For each affinity term that placed pods have, how many of these pods each node has.
    public Map<AffinityTerm, Counts<NodeInfo>> termHolders() {
        return termHolders;
    }

    public long usersOf(NamespacedName claim) {
        return claimUsers.get(claim);
    }

    /// @param delta 1 for a pod that has come, -1 for one that has gone
    void count(PodFootprint pod, NodeInfo node, int delta) {
        selections.forEach((selection, counts) -> {
            if (selection.contains(pod)) {
                counts.add(node, delta);
            }
        });
        for (AffinityTerm term : pod.affinityTerms()) {
            Counts<NodeInfo> holders = termHolders.computeIfAbsent(term, _ -> new Counts<>());
            holders.add(node, delta);
            if (holders.isEmpty()) {
                termHolders.remove(term);
            }
        }
        pod.claims().forEach(claim -> claimUsers.add(claim, delta));
    }

    private Counts<NodeInfo> countAll(PodSelection selection) {
        var counts = new Counts<NodeInfo>();
        for (NodeInfo node : nodes) {
            for (PodFootprint pod : node.pods()) {
                if (selection.contains(pod)) {
                    counts.add(node, 1);
                }
            }
        }
        return counts;
    }
}
