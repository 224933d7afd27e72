package io.leme.bench.scale;

import io.leme.testbed.body.ReplicaSetPods;
import java.time.Duration;

/// The cluster of a run, its load, and the lengths of its steps.
///
/// @param podsOnly whether to do without nodes and load, and only store and check the pods
/// @param keepGoing whether to go on after a step that has failed under its load
public record ScalePlan(
        Shape shape,
        Rates rates,
        int steps,
        Duration ramp,
        Duration measured,
        boolean podsOnly,
        boolean keepGoing) {
    /// The streams that kube-apiserver allows on a connection, less some for calls.
    private static final int MAX_WATCHES_OF_A_NODE = 90;

    /// Names of pods have room for 14 million, and the turnover needs new ones.
    private static final int MAX_PODS = 5_000_000;

    private static final int MAX_NODES = 500_000;

    /// The cluster at its full size.
    ///
    /// @param podBytes size of the JSON of a new pod, with its managed fields
    /// @param watchedPercent share of the Deployments whose config map and secret kubelets watch
    public record Shape(
            int nodes, int podsPerNode, int deployments, int podBytes, int watchedPercent) {
        public Shape {
            require(nodes >= 1 && nodes <= MAX_NODES, "--nodes must be from 1 to " + MAX_NODES);
            require(
                    podsPerNode >= 1 && (long) nodes * podsPerNode <= MAX_PODS,
                    "--pods-per-node must be at least 1, and make at most " + MAX_PODS + " pods");
            require(deployments >= 1, "--deployments must be at least 1");
            require(
                    podBytes >= ReplicaSetPods.MIN_BYTES,
                    "--pod-bytes must be at least " + ReplicaSetPods.MIN_BYTES);
            require(
                    watchedPercent >= 0 && watchedPercent <= 100,
                    "--watched-percent must be from 0 to 100");
            require(
                    2
                                    + 2
                                            * Math.ceilDiv(
                                                    Math.min(podsPerNode, deployments)
                                                            * (long) watchedPercent,
                                                    100)
                            <= MAX_WATCHES_OF_A_NODE,
                    "--pods-per-node and --watched-percent make more than "
                            + MAX_WATCHES_OF_A_NODE
                            + " watches on the connection of a node");
        }

        int pods() {
            return nodes * podsPerNode;
        }

        /// Whether kubelets watch the config map and the secret of a Deployment. Those that they
        /// watch are spread evenly.
        boolean isWatched(int deployment) {
            return (long) deployment * watchedPercent % 100 < watchedPercent;
        }
    }

    /// @param turnover pods that are replaced in a second, for each 1,000 nodes
    /// @param nodeListsPerSecond lists of the pods of one node
    public record Rates(
            double turnover,
            double nodeListsPerSecond,
            Duration leaseInterval,
            Duration nodeStatusInterval,
            Duration listInterval) {
        public Rates {
            require(turnover >= 0, "--turnover must not be negative");
            require(nodeListsPerSecond >= 0, "--node-lists must not be negative");
            require(leaseInterval.isPositive(), "--lease-interval must be positive");
            require(nodeStatusInterval.isPositive(), "--node-status-interval must be positive");
            require(listInterval.isPositive(), "--list-interval must be positive");
        }
    }

    public ScalePlan {
        require(steps >= 1 && steps <= shape.nodes(), "--steps must be from 1 to --nodes");
        require(!ramp.isNegative(), "--ramp must not be negative");
        require(measured.isPositive(), "--duration must be positive");
    }

    /// @param step from 1
    int nodesAt(int step) {
        return (int) ((long) shape.nodes() * step / steps);
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
