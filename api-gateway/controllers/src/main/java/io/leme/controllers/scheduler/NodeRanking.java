package io.leme.controllers.scheduler;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.scheduler.device.PodDevices;
import io.leme.controllers.scheduler.model.AffinityTerm;
import io.leme.controllers.scheduler.model.ClusterModel;
import io.leme.controllers.scheduler.model.Counts;
import io.leme.controllers.scheduler.model.DomainCounts;
import io.leme.controllers.scheduler.model.NodeInfo;
import io.leme.controllers.scheduler.model.PendingPod;
import io.leme.controllers.scheduler.model.PodFootprint;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.placement.NodeSelectorTerm;
import io.leme.machinery.placement.ResourceVector;
import io.leme.machinery.placement.Taint;
import io.leme.machinery.view.TaintEffect;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/// Chooses the best of the nodes that a pod can run on; among equals, a random one. Each score of
/// kube-scheduler's default profile gives 0 to 100 points, in an array in the order of the nodes.
/// The weighted sum decides.
final class NodeRanking {
    private static final long MIN_IMAGE_BYTES = 23L * 1024 * 1024;
    private static final long MAX_BYTES_PER_IMAGE = 1000L * 1024 * 1024;
    static final long MAX_SCORE = 100;

    private static final int TAINT_WEIGHT = 3;
    private static final int AFFINITY_WEIGHT = 2;
    private static final int SPREAD_WEIGHT = 2;
    private static final int DEVICE_WEIGHT = 2;

    private final ClusterModel model;
    private final Informer namespaces;
    private final SiblingSelectors siblings;
    private final RandomGenerator random;

    NodeRanking(ControllerContext context, ClusterModel model) {
        this.model = model;
        this.namespaces = context.informer(ApiKind.NAMESPACE);
        this.siblings = new SiblingSelectors(context);
        this.random = context.random();
    }

    /// @param nodes not empty
    NodeInfo best(PendingPod pod, List<NodeInfo> nodes, Optional<PodDevices> devices) {
        if (nodes.size() == 1) {
            return nodes.getFirst();
        }
        long[] totals = new long[nodes.size()];
        add(totals, TAINT_WEIGHT, taints(pod, nodes));
        add(totals, AFFINITY_WEIGHT, nodeAffinity(pod, nodes));
        add(totals, AFFINITY_WEIGHT, podAffinity(pod, nodes));
        add(totals, SPREAD_WEIGHT, SpreadScore.of(pod, nodes, model, siblings));
        add(totals, 1, leastAllocated(pod.footprint(), nodes));
        add(totals, 1, balancedAllocation(pod.footprint(), nodes));
        add(totals, 1, imageLocality(pod.object().spec(), nodes));
        devices.ifPresent(
                own -> add(totals, DEVICE_WEIGHT, scaled(each(nodes, own::preference), 0)));
        long highest = Arrays.stream(totals).max().orElseThrow();
        int[] winners =
                IntStream.range(0, totals.length).filter(i -> totals[i] == highest).toArray();
        return nodes.get(winners[random.nextInt(winners.length)]);
    }

    static long[] each(List<NodeInfo> nodes, ToLongFunction<NodeInfo> score) {
        long[] scores = new long[nodes.size()];
        for (int i = 0; i < scores.length; i++) {
            scores[i] = score.applyAsLong(nodes.get(i));
        }
        return scores;
    }

    /// The result of a score that does not apply to a pod.
    static long[] none() {
        return new long[0];
    }

    private static void add(long[] totals, int weight, long[] scores) {
        for (int i = 0; i < scores.length; i++) {
            totals[i] += weight * scores[i];
        }
    }

    /// TaintToleration: prefers nodes with few `PreferNoSchedule` taints that the pod does not
    /// tolerate.
    private static long[] taints(PendingPod pod, List<NodeInfo> nodes) {
        long[] scores = scaled(each(nodes, node -> untolerated(pod, node)), 0);
        Arrays.setAll(scores, i -> MAX_SCORE - scores[i]);
        return scores;
    }

    /// NodeAffinity: prefers nodes by the weights of the preferred terms that they match.
    private static long[] nodeAffinity(PendingPod pod, List<NodeInfo> nodes) {
        JsonNode preferences =
                pod.object()
                        .spec()
                        .path("affinity")
                        .path("nodeAffinity")
                        .path("preferredDuringSchedulingIgnoredDuringExecution");
        if (preferences.isEmpty()) {
            return none();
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

    /// InterPodAffinity: prefers domains by the pod's preferred terms, and by the terms of placed
    /// pods that select it.
    private long[] podAffinity(PendingPod pod, List<NodeInfo> nodes) {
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
            return none();
        }
        long[] sums = each(nodes, weights::sum);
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
        Arrays.setAll(values, i -> range == 0 ? 0 : MAX_SCORE * (values[i] - floor) / range);
        return values;
    }

    /// NodeResourcesFit: prefers nodes of which the largest share stays free.
    private static long[] leastAllocated(PodFootprint pod, List<NodeInfo> nodes) {
        ResourceVector requests = pod.scoredRequests();
        return each(
                nodes,
                node -> {
                    ResourceVector size = node.allocatable();
                    ResourceVector used = node.scoredRequested();
                    long cpu = freePoints(used.milliCpu(), requests.milliCpu(), size.milliCpu());
                    long memory = freePoints(used.memory(), requests.memory(), size.memory());
                    boolean hasBoth = size.milliCpu() > 0 && size.memory() > 0;
                    return hasBoth ? (cpu + memory) / 2 : cpu + memory;
                });
    }

    /// NodeResourcesBalancedAllocation: prefers nodes on which the pod brings the used shares of
    /// CPU and memory closer together. A node whose balance stays the same gets 75 points.
    private static long[] balancedAllocation(PodFootprint pod, List<NodeInfo> nodes) {
        ResourceVector requests = pod.requests();
        if (requests.milliCpu() == 0 && requests.memory() == 0) {
            return none();
        }
        long half = MAX_SCORE / 2;
        return each(
                nodes,
                node ->
                        half
                                + (half
                                                + balance(node, requests)
                                                - balance(node, ResourceVector.NONE))
                                        / 2);
    }

    private static long freePoints(long used, long added, long size) {
        double free = (double) size - used - added;
        return free <= 0 ? 0 : (long) (free * MAX_SCORE / size);
    }

    private static long balance(NodeInfo node, ResourceVector added) {
        ResourceVector size = node.allocatable();
        if (size.milliCpu() == 0 || size.memory() == 0) {
            return MAX_SCORE;
        }
        double cpu = share(node.requested().milliCpu(), added.milliCpu(), size.milliCpu());
        double memory = share(node.requested().memory(), added.memory(), size.memory());
        return (long) ((1 - Math.abs(cpu - memory) / 2) * MAX_SCORE);
    }

    private static double share(long used, long added, long size) {
        return Math.min(1, ((double) used + added) / size);
    }

    /// ImageLocality: prefers nodes that already have the images of a pod. An image counts by its
    /// size and by the share of the nodes that have it, so that a rare image does not draw all its
    /// pods to one node.
    private long[] imageLocality(JsonNode podSpec, List<NodeInfo> nodes) {
        List<String> images = imagesOf(podSpec);
        if (images.stream().allMatch(image -> model.nodesWithImage(image) == 0)) {
            return none();
        }
        long maxBytes = MAX_BYTES_PER_IMAGE * images.size();
        return each(
                nodes,
                node -> {
                    double bytes = 0;
                    for (String image : images) {
                        double share = (double) model.nodesWithImage(image) / model.nodes().size();
                        bytes += share * node.imageBytes().getOrDefault(image, 0L);
                    }
                    long counted =
                            Math.clamp((long) bytes, MIN_IMAGE_BYTES, maxBytes) - MIN_IMAGE_BYTES;
                    return MAX_SCORE * counted / (maxBytes - MIN_IMAGE_BYTES);
                });
    }

    private static List<String> imagesOf(JsonNode podSpec) {
        List<String> images = new ArrayList<>();
        for (String list : List.of("initContainers", "containers")) {
            podSpec.path(list).forEach(container -> images.add(container.path("image").asText()));
        }
        for (JsonNode volume : podSpec.path("volumes")) {
            if (volume.has("image")) {
                images.add(volume.path("image").path("reference").asText());
            }
        }
        images.replaceAll(image ->
                image.lastIndexOf(':') > image.lastIndexOf('/') ? image : image + ":latest");
        return images;
    }
}
