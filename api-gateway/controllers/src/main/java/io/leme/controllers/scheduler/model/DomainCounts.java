package io.leme.controllers.scheduler.model;

import java.util.HashMap;
import java.util.Map;

/// A number for each topology domain, that is for each value of each topology key.
public final class DomainCounts {
    private final Map<String, Counts<String>> byKey = new HashMap<>();

    /// Adds to the domain of the node. A node without the label is in no domain.
    public void add(String topologyKey, NodeInfo node, long amount) {
        String value = node.label(topologyKey);
        if (value != null) {
            byKey.computeIfAbsent(topologyKey, _ -> new Counts<>()).add(value, amount);
        }
    }

    /// Adds `weight` for each pod to the domain of its node.
    public void addAll(String topologyKey, Counts<NodeInfo> pods, long weight) {
        pods.forEach((node, count) -> add(topologyKey, node, count * weight));
    }

    public long get(String topologyKey, NodeInfo node) {
        Counts<String> counts = byKey.get(topologyKey);
        String value = node.label(topologyKey);
        return counts == null || value == null ? 0 : counts.get(value);
    }

    /// The sum over all domains that the node is in.
    public long sum(NodeInfo node) {
        long sum = 0;
        for (String topologyKey : byKey.keySet()) {
            sum += get(topologyKey, node);
        }
        return sum;
    }

    public boolean isEmpty() {
        return byKey.values().stream().allMatch(Counts::isEmpty);
    }
}
