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
    private static final String NODE_PORTS = "--service-node-port-range";

    private ServiceOptions() {}

    static ServiceSettings settings(CommandLine line) {
        Optional<PortRange> range = PortRange.parse(line.text(NODE_PORTS));
        if (range.isEmpty()) {
            line.problem(NODE_PORTS, "is not a range of ports, such as " + STANDARD.nodePorts());
        }
        PortRange ports = range.orElse(STANDARD.nodePorts());
        int kubernetesPort = line.number("--kubernetes-service-node-port");
        if (kubernetesPort != 0 && !ports.contains(kubernetesPort)) {
            line.problem(
                    "--kubernetes-service-node-port: %d is not in the range of node ports, %s"
                            .formatted(kubernetesPort, ports));
        }
        ServiceSettings.Reconciler reconciler = reconciler(line);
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

    private static ServiceSettings.Reconciler reconciler(CommandLine line) {
        var all = List.of(ServiceSettings.Reconciler.values());
        List<String> names = all.stream().map(ServiceSettings.Reconciler::text).toList();
        String name = FlagChecks.oneOf(line, "--endpoint-reconciler-type", names);
        return names.contains(name) ? all.get(names.indexOf(name)) : STANDARD.reconciler();
    }
}
