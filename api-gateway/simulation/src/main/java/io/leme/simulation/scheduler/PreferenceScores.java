package io.leme.simulation.scheduler;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.placement.NodeSelectorTerm;
import io.leme.machinery.placement.Taint;
import io.leme.machinery.view.TaintEffect;
import io.leme.simulation.informer.Informer;
import io.leme.simulation.scheduler.model.AffinityTerm;
import io.leme.simulation.scheduler.model.ClusterModel;
import io.leme.simulation.scheduler.model.Counts;
import io.leme.simulation.scheduler.model.DomainCounts;
import io.leme.simulation.scheduler.model.NodeInfo;
import io.leme.simulation.scheduler.model.PendingPod;
import java.util.Arrays;
import java.util.List;

/// The scores TaintToleration, NodeAffinity and InterPodAffinity.
final class PreferenceScores {
    private PreferenceScores() {}

    /// Prefers nodes with few `PreferNoSchedule` taints that the pod does not tolerate.
    static long[] taints(PendingPod pod, List<NodeInfo> nodes) {
        long[] scores = scaled(NodeRanking.each(nodes, node -> untolerated(pod, node)), 0);
        Arrays.setAll(scores, i -> NodeRanking.MAX_SCORE - scores[i]);
        return scores;
    }

    /// Prefers nodes by the weights of the preferred terms that they match.
    static long[] nodeAffinity(PendingPod pod, List<NodeInfo> nodes) {
        JsonNode preferences =
                pod.object()
                        .spec()
                        .path("affinity")
                        .path("nodeAffinity")
                        .path("preferredDuringSchedulingIgnoredDuringExecution");
        if (preferences.isEmpty()) {
            return NodeRanking.none();
        }
        long[] sums = new long[nodes.size()];
        for (JsonNode preference : preferences) {
            NodeSelectorTerm term = NodeSelectorTerm.of(preference.path("preference"));
            int weight = preference.path("weight").asInt();
            for (int i = 0; i < sums.length; i++) {
                sums[i] += term.matches(nodes.get(i).name(), nodes.get(i)::label) ? weight : 0;
            }
        }
        return scaled(sums, 0);
    }

    /// Prefers domains by the pod's preferred terms, and by the terms of placed pods that select
    /// it.
    static long[] podAffinity(
            PendingPod pod, List<NodeInfo> nodes, ClusterModel model, Informer namespaces) {
        var weights = new DomainCounts();
        for (AffinityTerm term : pod.affinityTerms(AffinityTerm.Kind.PREFERENCE)) {
            Counts<NodeInfo> selected = model.census().selected(term.selection(namespaces));
            weights.addAll(term.topologyKey(), selected, term.weight());
        }
        model.census()
                .termHolders()
                .forEach((term, holders) -> {
                    if (term.weight() != 0 && term.selects(pod.footprint(), namespaces)) {
                        weights.addAll(term.topologyKey(), holders, term.weight());
                    }
                });
        if (weights.isEmpty()) {
            return NodeRanking.none();
        }
        long[] sums = NodeRanking.each(nodes, weights::sum);
        return scaled(sums, Arrays.stream(sums).min().orElseThrow());
    }

    private static long untolerated(PendingPod pod, NodeInfo node) {
        long count = 0;
        for (Taint taint : node.taints()) {
            boolean isSoft = taint.has(TaintEffect.PREFER_NO_SCHEDULE);
            count += isSoft && !pod.tolerations().tolerate(taint) ? 1 : 0;
        }
        return count;
    }

    /// Scales the values in place, so that `floor` becomes 0 and the highest value 100.
    private static long[] scaled(long[] values, long floor) {
        long range = Arrays.stream(values).max().orElseThrow() - floor;
        Arrays.setAll(
                values, i -> range == 0 ? 0 : NodeRanking.MAX_SCORE * (values[i] - floor) / range);
        return values;
    }
}
