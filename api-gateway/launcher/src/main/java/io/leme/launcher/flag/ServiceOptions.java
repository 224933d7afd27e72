package io.leme.launcher.flag;

import io.leme.gateway.config.ServiceSettings;
import io.leme.gateway.kind.network.allocation.AddressRange;
import io.leme.launcher.flag.option.FlagChecks;
import io.leme.launcher.flag.option.Option;
import io.leme.launcher.flag.option.OptionValues;
import io.leme.machinery.meta.format.IpNetwork;
import io.leme.machinery.meta.format.PortRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The options of `leme gateway` about the addresses and ports of services.
final class ServiceOptions {
    private static final ServiceSettings STANDARD = ServiceSettings.STANDARD;

    private static final Option SERVICES =
            new Option(
                    "--service-cluster-ip-range",
                    "CIDR[,CIDR]",
                    ServiceSettings.DEFAULT_NETWORK,
                    "Network of the services' addresses, or one for each IP family, the default"
                            + " family first.");
    private static final Option NODE_PORTS =
            new Option(
                    "--service-node-port-range",
                    "FIRST-LAST",
                    STANDARD.nodePorts().toString(),
                    "Ports that services may have on nodes.");
    private static final Option KUBERNETES_PORT =
            new Option(
                    "--kubernetes-service-node-port",
                    "PORT",
                    "0",
                    "Node port of the service kubernetes; 0 for none.");
    private static final Option RECONCILER =
            new Option(
                    "--endpoint-reconciler-type",
                    "TYPE",
                    STANDARD.reconciler().text(),
                    "How the endpoints of the service kubernetes are found: lease, master-count"
                            + " or none.");
    private static final Option SERVER_COUNT =
            new Option(
                    "--apiserver-count",
                    "N",
                    "1",
                    "Number of API servers, for the type master-count.");

    static final List<Option> ALL =
            List.of(SERVICES, NODE_PORTS, KUBERNETES_PORT, RECONCILER, SERVER_COUNT);

    private ServiceOptions() {}

    static ServiceSettings settings(OptionValues values, FlagChecks checks, List<String> notices) {
        List<String> problems = checks.problems();
        PortRange ports = nodePorts(values.text(NODE_PORTS), problems);
        int kubernetesPort = values.number(KUBERNETES_PORT);
        if (kubernetesPort != 0 && !ports.contains(kubernetesPort)) {
            problems.add(
                    "%s: %d is not in the range of node ports, %s"
                            .formatted(KUBERNETES_PORT.name(), kubernetesPort, ports));
        }
        ServiceSettings.Reconciler reconciler = reconciler(values.text(RECONCILER), problems);
        int count = values.number(SERVER_COUNT);
        if (count < 1) {
            problems.add(SERVER_COUNT.name() + " must be at least 1");
        } else if (count > 1 && reconciler != ServiceSettings.Reconciler.MASTER_COUNT) {
            notices.add(
                    SERVER_COUNT.name()
                            + " has no effect unless "
                            + RECONCILER.name()
                            + " is master-count");
        }
        return new ServiceSettings(
                networks(values.text(SERVICES), problems),
                ports,
                kubernetesPort,
                reconciler,
                count);
    }

    private static List<IpNetwork> networks(String list, List<String> problems) {
        List<IpNetwork> networks = new ArrayList<>();
        for (String text : list.split(",", -1)) {
            Optional<IpNetwork> network = IpNetwork.parse(text).filter(AddressRange::isUsable);
            if (network.isEmpty()) {
                problems.add(
                        SERVICES.name()
                                + ": '"
                                + text
                                + "' is neither an IPv4 network with a prefix of at most 30 bits"
                                + " nor an IPv6 network with one of 64 to 126");
            } else if (networks.stream()
                    .anyMatch(
                            each -> each.address().family() == network.get().address().family())) {
                problems.add(
                        SERVICES.name()
                                + " takes one network for each IP family, and "
                                + text
                                + " is a second");
            } else {
                networks.add(network.get().masked());
            }
        }
        return networks.isEmpty() ? STANDARD.networks() : networks;
    }

    private static PortRange nodePorts(String text, List<String> problems) {
        Optional<PortRange> range = PortRange.parse(text);
        if (range.isEmpty()) {
            problems.add(
                    NODE_PORTS.name()
                            + ": '"
                            + text
                            + "' is not a range of ports, such as "
                            + STANDARD.nodePorts());
        }
        return range.orElse(STANDARD.nodePorts());
    }

    private static ServiceSettings.Reconciler reconciler(String text, List<String> problems) {
        for (ServiceSettings.Reconciler each : ServiceSettings.Reconciler.values()) {
            if (each.text().equals(text)) {
                return each;
            }
        }
        problems.add(
                RECONCILER.name() + ": '" + text + "' is none of lease, master-count and none");
        return STANDARD.reconciler();
    }
}
