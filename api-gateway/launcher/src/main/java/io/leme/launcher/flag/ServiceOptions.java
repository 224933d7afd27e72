package io.leme.launcher.flag;

import io.leme.common.cli.CommandLine;
import io.leme.gateway.config.ServiceSettings;
import io.leme.gateway.kind.network.allocation.AddressRange;
import io.leme.machinery.meta.format.IpNetwork;
import io.leme.machinery.meta.format.PortRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Reads the flags for service addresses and ports.
final class ServiceOptions {
    private static final ServiceSettings STANDARD = ServiceSettings.STANDARD;

    private ServiceOptions() {}

    static ServiceSettings settings(CommandLine line) {
        PortRange ports = nodePorts(line.text("--service-node-port-range"), line);
        int kubernetesPort = line.number("--kubernetes-service-node-port");
        if (kubernetesPort != 0 && !ports.contains(kubernetesPort)) {
            line.problem(
                    "--kubernetes-service-node-port: %d is not in the range of node ports, %s"
                            .formatted(kubernetesPort, ports));
        }
        ServiceSettings.Reconciler reconciler =
                reconciler(line.text("--endpoint-reconciler-type"), line);
        int count = line.number("--apiserver-count");
        if (count < 1) {
            line.problem("--apiserver-count must be at least 1");
        } else if (count > 1 && reconciler != ServiceSettings.Reconciler.MASTER_COUNT) {
            line.warn(
                    "--apiserver-count has no effect unless --endpoint-reconciler-type is"
                            + " master-count");
        }
        return new ServiceSettings(
                networks(line.text("--service-cluster-ip-range"), line),
                ports,
                kubernetesPort,
                reconciler,
                count);
    }

    private static List<IpNetwork> networks(String list, CommandLine line) {
        List<IpNetwork> networks = new ArrayList<>();
        for (String text : list.split(",", -1)) {
            Optional<IpNetwork> network = IpNetwork.parse(text).filter(AddressRange::isUsable);
            if (network.isEmpty()) {
                line.problem(
                        "--service-cluster-ip-range: '"
                                + text
                                + "' is neither an IPv4 network with a prefix of at most 30 bits"
                                + " nor an IPv6 network with one of 64 to 126");
            } else if (networks.stream()
                    .anyMatch(
                            each -> each.address().family() == network.get().address().family())) {
                line.problem(
                        "--service-cluster-ip-range takes one network for each IP family, and "
                                + text
                                + " is a second");
            } else {
                networks.add(network.get().masked());
            }
        }
        return networks.isEmpty() ? STANDARD.networks() : networks;
    }

    private static PortRange nodePorts(String text, CommandLine line) {
        Optional<PortRange> range = PortRange.parse(text);
        if (range.isEmpty()) {
            line.problem(
                    "--service-node-port-range: '"
                            + text
                            + "' is not a range of ports, such as "
                            + STANDARD.nodePorts());
        }
        return range.orElse(STANDARD.nodePorts());
    }

    private static ServiceSettings.Reconciler reconciler(String text, CommandLine line) {
        for (ServiceSettings.Reconciler each : ServiceSettings.Reconciler.values()) {
            if (each.text().equals(text)) {
                return each;
            }
        }
        line.problem(
                "--endpoint-reconciler-type: '"
                        + text
                        + "' is none of lease, master-count and none");
        return STANDARD.reconciler();
    }
}
