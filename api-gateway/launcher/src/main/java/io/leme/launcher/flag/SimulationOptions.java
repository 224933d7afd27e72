package io.leme.launcher.flag;

import io.leme.common.cli.CommandLine;
import io.leme.machinery.meta.format.IpNetwork;
import io.leme.simulation.config.NetworkSettings;
import io.leme.simulation.config.SimulationSettings;
import java.time.Duration;
import java.util.Optional;

/// Reads the flags for simulated nodes and their network.
final class SimulationOptions {
    private static final int MAX_NODES = 5000;

    private static final int MIN_PREFIX_LENGTH = 8;

    private SimulationOptions() {}

    /// Empty without `--nodes`.
    static Optional<SimulationSettings> settings(CommandLine line, boolean assignsRanges) {
        if (!line.isGiven("--nodes")) {
            line.need("--nodes", "--pod-start-delay", "--time-scale", "--strict-simulation");
            line.need("--nodes", "--proxy", "--proxy-annotated");
            if (line.isGiven("--cluster-cidr") && !line.isOn("--workers")) {
                line.problem("--cluster-cidr needs --nodes or --workers");
            }
            return Optional.empty();
        }
        Duration delay = line.duration("--pod-start-delay");
        if (delay.isNegative()) {
            line.problem("--pod-start-delay must not be negative");
        }
        int nodes = line.number("--nodes", 0, MAX_NODES);
        return Optional.of(
                new SimulationSettings(
                        nodes,
                        delay,
                        line.number("--time-scale", 1, SimulationSettings.MAX_TIME_SCALE),
                        Optional.empty(),
                        line.isOn("--strict-simulation"),
                        network(line, nodes, assignsRanges)));
    }

    private static NetworkSettings network(CommandLine line, int nodes, boolean assignsRanges) {
        return new NetworkSettings(
                clusterCidr(line.text("--cluster-cidr"), nodes, line).filter(_ -> assignsRanges),
                proxyMode(line));
    }

    private static NetworkSettings.ProxyMode proxyMode(CommandLine line) {
        boolean annotated = line.isOn("--proxy-annotated");
        if (line.isOn("--proxy")) {
            return NetworkSettings.ProxyMode.ALL;
        }
        return annotated ? NetworkSettings.ProxyMode.ANNOTATED : NetworkSettings.ProxyMode.OFF;
    }

    static Optional<IpNetwork> clusterCidr(String text, int nodes, CommandLine line) {
        Optional<IpNetwork> network =
                IpNetwork.parse(text).map(IpNetwork::masked).filter(SimulationOptions::isUsable);
        if (network.isPresent()) {
            int ranges = 1 << (NetworkSettings.NODE_PREFIX_LENGTH - network.get().prefixLength());
            if (ranges < nodes) {
                line.problem(
                        "--cluster-cidr: %s has ranges for %d of the %d nodes"
                                .formatted(text, ranges, nodes));
            }
        } else if (!text.isEmpty()) {
            line.problem(
                    "--cluster-cidr", "is not a network of IPv4 unicast addresses, from /8 to /24");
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
