package io.leme.launcher.flag;

import io.leme.gateway.config.ServiceSettings;
import io.leme.launcher.flag.option.Option;
import io.leme.launcher.flag.option.OptionValues;
import io.leme.machinery.meta.format.IpNetwork;
import java.util.List;
import java.util.Optional;

/// The options of `leme gateway` about the addresses and ports of services.
final class ServiceOptions {
    /// As in kube-apiserver: more addresses are refused, because nobody needs them.
    private static final int SHORTEST_PREFIX = 12;

    private static final int LONGEST_PREFIX = 30;

    private static final Option SERVICES =
            new Option(
                    "--service-cluster-ip-range",
                    "CIDR",
                    ServiceSettings.DEFAULT_NETWORK,
                    "IPv4 network of the services' addresses.");

    static final List<Option> ALL = List.of(SERVICES);

    private ServiceOptions() {}

    static ServiceSettings settings(OptionValues values, FlagChecks checks, List<String> notices) {
        return new ServiceSettings(
                serviceNetwork(values.list(SERVICES), checks.problems(), notices));
    }

    /// The first network has to be IPv4. A second one would be for IPv6 addresses, which services
    /// don't get.
    private static IpNetwork serviceNetwork(
            List<String> texts, List<String> problems, List<String> notices) {
        String first = texts.isEmpty() ? "" : texts.getFirst();
        Optional<IpNetwork> network =
                IpNetwork.parse(first)
                        .filter(each -> each.address().family() == 4)
                        .filter(each -> each.prefixLength() >= SHORTEST_PREFIX)
                        .filter(each -> each.prefixLength() <= LONGEST_PREFIX);
        if (network.isEmpty()) {
            problems.add(
                    "%s: '%s' is not an IPv4 network with a prefix of %d to %d bits"
                            .formatted(SERVICES.name(), first, SHORTEST_PREFIX, LONGEST_PREFIX));
        }
        if (texts.size() > 1) {
            notices.add(SERVICES.name() + ": services get addresses of " + first + " only");
        }
        return network.map(IpNetwork::masked).orElse(ServiceSettings.STANDARD.network());
    }
}
