package io.leme.simulation.node;

import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.ObjectIndex;
import io.leme.controllers.ipam.Ipv4Range;
import io.leme.controllers.ipam.Reservations;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import java.util.List;
import java.util.Optional;

/// Gives pods addresses from the range of their node. A pod that has ended keeps its address in its
/// status, but another pod may get it.
///
/// Threads: any.
public final class PodAddresses {
    /// 198.18.0.0/16, which is reserved for tests. It is for the pods of a node whose range is
    /// absent or full.
    private static final Ipv4Range OVERFLOW = new Ipv4Range(0xC612_0000L, 1 << 16);

    /// The network's address and the node's bridge.
    private static final int SKIPPED_AT_START = 2;

    private static final ObjectIndex HELD_ADDRESS =
            ObjectIndex.where(
                    pod -> pod.status().has("podIP") && !pod.asPod().isTerminal(),
                    pod -> pod.status().path("podIP").asText());

    private final Reservations reservations;

    public PodAddresses(Informer pods) {
        this.reservations = new Reservations(pods, HELD_ADDRESS);
    }

    /// The pods that have this address and have not ended. Those on their node's network share one.
    public static List<KubeObject> holders(Informer pods, String address) {
        return pods.indexed(HELD_ADDRESS, address);
    }

    /// @throws IllegalStateException if no address is free
    public String reserve(NamespacedName pod, KubeObject node) {
        return Ipv4Range.ofNode(node)
                .flatMap(range -> reserve(pod, range))
                .or(() -> reserve(pod, OVERFLOW))
                .orElseThrow(() ->
                        new IllegalStateException(
                                "no address is free for a pod of the node " + node.name()));
    }

    private Optional<String> reserve(NamespacedName pod, Ipv4Range range) {
        // The last address is that for broadcasts.
        long count = range.size() - SKIPPED_AT_START - 1;
        return reservations.reserve(pod, count, number -> range.address(SKIPPED_AT_START + number));
    }

    /// To be called when the informer has the outcome of the write of a pod's status.
    public void release(NamespacedName pod) {
        reservations.release(pod);
    }
}
