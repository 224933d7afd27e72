package io.leme.simulation.scheduler;

import io.leme.machinery.apiclient.ApiKind;
import io.leme.simulation.informer.ControllerContext;
import io.leme.simulation.informer.Informer;
import io.leme.simulation.scheduler.device.PodDevices;
import io.leme.simulation.scheduler.model.ClusterModel;
import io.leme.simulation.scheduler.model.NodeInfo;
import io.leme.simulation.scheduler.model.PendingPod;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/// Chooses the best of the nodes that a pod can run on; among equals, a random one. Each score of
/// kube-scheduler's default profile gives 0 to 100 points, in an array in the order of the nodes.
/// The weighted sum decides.
public final class NodeRanking {
    static final long MAX_SCORE = 100;

    private static final int TAINT_WEIGHT = 3;
    private static final int AFFINITY_WEIGHT = 2;
    private static final int SPREAD_WEIGHT = 2;
    private static final int DEVICE_WEIGHT = 2;

    private final ClusterModel model;
    private final Informer namespaces;
    private final SiblingSelectors siblings;
    private final RandomGenerator random;

    public NodeRanking(ControllerContext context, ClusterModel model) {
        this.model = model;
        this.namespaces = context.informer(ApiKind.NAMESPACE);
        this.siblings = new SiblingSelectors(context);
        this.random = context.random();
    }

    /// @param nodes not empty
    public NodeInfo best(PendingPod pod, List<NodeInfo> nodes, Optional<PodDevices> devices) {
        if (nodes.size() == 1) {
            return nodes.getFirst();
        }
        long[] totals = new long[nodes.size()];
        add(totals, TAINT_WEIGHT, PreferenceScores.taints(pod, nodes));
        add(totals, AFFINITY_WEIGHT, PreferenceScores.nodeAffinity(pod, nodes));
        add(totals, AFFINITY_WEIGHT, PreferenceScores.podAffinity(pod, nodes, model, namespaces));
        add(totals, SPREAD_WEIGHT, SpreadScore.of(pod, nodes, model, siblings));
        add(totals, 1, ResourceScores.leastAllocated(pod.footprint(), nodes));
        add(totals, 1, ResourceScores.balancedAllocation(pod.footprint(), nodes));
        add(totals, 1, ImageLocalityScore.of(pod.object().spec(), nodes, model));
        devices.ifPresent(each -> add(totals, DEVICE_WEIGHT, preferredDevices(each, nodes)));
        long highest = Arrays.stream(totals).max().orElseThrow();
        int[] winners =
                IntStream.range(0, totals.length).filter(i -> totals[i] == highest).toArray();
        return nodes.get(winners[random.nextInt(winners.length)]);
    }

    private static long[] preferredDevices(PodDevices devices, List<NodeInfo> nodes) {
        long[] scores = each(nodes, devices::preference);
        long highest = Math.max(1, Arrays.stream(scores).max().orElseThrow());
        return Arrays.stream(scores).map(score -> score * MAX_SCORE / highest).toArray();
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
}
