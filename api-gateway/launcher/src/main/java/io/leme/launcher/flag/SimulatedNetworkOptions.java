package io.leme.launcher.flag;

import io.leme.launcher.flag.option.Option;
import io.leme.launcher.flag.option.OptionValues;
import io.leme.machinery.meta.format.IpNetwork;
import io.leme.simulation.config.NetworkSettings;
import java.util.List;
import java.util.Optional;

/// The options of `leme up` for the network of a cluster with simulated nodes.
final class SimulatedNetworkOptions {
    private static final int MIN_PREFIX_LENGTH = 8;

    private static final Option CLUSTER_CIDR =
            new Option(
                    "--cluster-cidr",
                    "CIDR",
                    NetworkSettings.DEFAULT_CLUSTER_CIDR,
                    "With --nodes: the network of pods, of which each node gets a /24."
                            + " Empty to give nodes no ranges.");

    private static final Option PROXY =
            Option.ofSwitch(
                    NetworkSettings.PROXY_FLAG,
                    "false",
                    "With --nodes: node ports and load balancers listen on the loopback"
                            + " interface, and lead to the simulated pods.");
    private static final Option PROXY_ANNOTATED =
            Option.ofSwitch(
                    "--proxy-annotated",
                    "false",
                    "With --nodes: like --proxy, but only Services with the annotation"
                            + " simulation.leme.io/listen=true listen, on free ports.");

    static final List<Option> ALL = List.of(CLUSTER_CIDR, PROXY, PROXY_ANNOTATED);

    private SimulatedNetworkOptions() {}

    static NetworkSettings settings(OptionValues values, int nodes, List<String> problems) {
        return new NetworkSettings(
                clusterCidr(values.text(CLUSTER_CIDR), nodes, problems), proxyMode(values));
    }

    private static NetworkSettings.ProxyMode proxyMode(OptionValues values) {
        boolean annotated = values.isOn(PROXY_ANNOTATED);
        if (values.isOn(PROXY)) {
            return NetworkSettings.ProxyMode.ALL;
        }
        return annotated ? NetworkSettings.ProxyMode.ANNOTATED : NetworkSettings.ProxyMode.OFF;
    }

    private static Optional<IpNetwork> clusterCidr(String text, int nodes, List<String> problems) {
        Optional<IpNetwork> network =
                IpNetwork.parse(text)
                        .map(IpNetwork::masked)
                        .filter(SimulatedNetworkOptions::isUsable);
        if (network.isPresent()) {
            int ranges = 1 << (NetworkSettings.NODE_PREFIX_LENGTH - network.get().prefixLength());
            if (ranges < nodes) {
                problems.add(
                        "%s: %s has ranges for %d of the %d nodes"
                                .formatted(CLUSTER_CIDR.name(), text, ranges, nodes));
            }
        } else if (!text.isEmpty()) {
            problems.add(
                    CLUSTER_CIDR.name()
                            + ": "
                            + text
                            + " is not a network of IPv4 unicast addresses, from /8 to /24");
        }
        return network;
    }

    private static boolean isUsable(IpNetwork network) {
        return network.address().family() == 4
                && network.address().isGlobalUnicast()
                && network.prefixLength() >= MIN_PREFIX_LENGTH
                && network.prefixLength() <= NetworkSettings.NODE_PREFIX_LENGTH;
    }
}
