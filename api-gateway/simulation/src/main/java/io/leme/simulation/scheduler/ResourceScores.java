package io.leme.simulation.scheduler;

import io.leme.machinery.placement.ResourceVector;
import io.leme.simulation.scheduler.model.NodeInfo;
import io.leme.simulation.scheduler.model.PodFootprint;
import java.util.List;

/// The scores NodeResourcesFit and NodeResourcesBalancedAllocation, over CPU and memory.
final class ResourceScores {
    private ResourceScores() {}

    /// Prefers nodes of which the largest share stays free.
    static long[] leastAllocated(PodFootprint pod, List<NodeInfo> nodes) {
        ResourceVector requests = pod.scoredRequests();
        return NodeRanking.each(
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

    /// Prefers nodes on which the pod brings the used shares of CPU and memory closer together. A
    /// node whose balance stays the same gets 75 points.
    static long[] balancedAllocation(PodFootprint pod, List<NodeInfo> nodes) {
        ResourceVector requests = pod.requests();
        if (requests.milliCpu() == 0 && requests.memory() == 0) {
            return NodeRanking.none();
        }
        long half = NodeRanking.MAX_SCORE / 2;
        return NodeRanking.each(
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
        return free <= 0 ? 0 : (long) (free * NodeRanking.MAX_SCORE / size);
    }

    private static long balance(NodeInfo node, ResourceVector added) {
        ResourceVector size = node.allocatable();
        if (size.milliCpu() == 0 || size.memory() == 0) {
            return NodeRanking.MAX_SCORE;
        }
        double cpu = share(node.requested().milliCpu(), added.milliCpu(), size.milliCpu());
        double memory = share(node.requested().memory(), added.memory(), size.memory());
        return (long) ((1 - Math.abs(cpu - memory) / 2) * NodeRanking.MAX_SCORE);
    }

    private static double share(long used, long added, long size) {
        return Math.min(1, ((double) used + added) / size);
    }
}
