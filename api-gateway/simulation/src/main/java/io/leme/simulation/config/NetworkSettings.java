package io.leme.simulation.config;

import io.leme.controllers.ipam.PodRanges;
import io.leme.machinery.meta.format.IpNetwork;
import java.util.Optional;

/// The addresses of pods, and the Services that can be reached from this machine.
///
/// @param clusterCidr an IPv4 network, of which each node gets a part; empty to give nodes none
public record NetworkSettings(Optional<IpNetwork> clusterCidr, ProxyMode proxy) {
    /// Has ranges for 8,192 nodes. It is reserved and not routed, so that a client that connects to
    /// a simulated pod reaches no real host.
    public static final String DEFAULT_CLUSTER_CIDR = "240.0.0.0/11";

    /// The prefix length of a node's range.
    public static final int NODE_PREFIX_LENGTH = PodRanges.NODE_PREFIX_LENGTH;

    /// The flag for [ProxyMode#ALL], for the events that name it.
    public static final String PROXY_FLAG = "--proxy";

    public static final NetworkSettings STANDARD =
            new NetworkSettings(IpNetwork.parse(DEFAULT_CLUSTER_CIDR), ProxyMode.OFF);

    /// The Services for which the proxy listens on the loopback interface.
    public enum ProxyMode {
        OFF,
        /// Those whose annotation asks for it.
        ANNOTATED,
        /// Also node ports and load balancers.
        ALL
    }
}
