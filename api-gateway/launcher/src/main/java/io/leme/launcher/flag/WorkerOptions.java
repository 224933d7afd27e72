package io.leme.launcher.flag;

import io.leme.common.cli.CommandLine;
import io.leme.controllers.config.WorkerSettings;
import io.leme.gateway.kind.network.allocation.AddressRange;
import io.leme.machinery.meta.format.IpAddress;
import io.leme.machinery.meta.format.IpNetwork;
import io.leme.machinery.meta.format.NameRules;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the flags for real nodes.
final class WorkerOptions {
    private static final String DEFAULT_CLUSTER_CIDR = "10.244.0.0/16";
    private static final String ENDPOINT = "--control-plane-endpoint";
    private static final String NO_FORCED_DETACH = "--disable-force-detach-on-timeout";
    private static final Pattern HOST_AND_PORT = Pattern.compile("([^:]+)(?::([1-9][0-9]{0,4}))?");
    private static final int MAX_SERVICE_PREFIX = 28;
    private static final Pattern REPOSITORY =
            Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9.-]*(:[0-9]+)?(/[a-z0-9][a-z0-9._-]*)*");

    /// Reserved for documentation, so only the default route leads there.
    private static final String ELSEWHERE = "203.0.113.1";

    private WorkerOptions() {}

    /// Empty without `--workers`.
    static Optional<WorkerSettings> settings(CommandLine line) {
        if (!line.isOn("--workers")) {
            line.need("--workers", ENDPOINT, "--image-repository", "--token-ttl", NO_FORCED_DETACH);
            return Optional.empty();
        }
        line.exclude("--workers", "--nodes", "--simulation-api", "--follow", "--from");
        if (line.isOn("--read-only")) {
            line.exclude("--workers", "--read-only");
        }
        String repository =
                line.optional("--image-repository").orElse(WorkerSettings.DEFAULT_IMAGE_REPOSITORY);
        if (!REPOSITORY.matcher(repository).matches()) {
            line.problem("--image-repository", "is not of the form HOST[:PORT][/PATH]");
        }
        Duration ttl = line.duration("--token-ttl");
        if (ttl.toSeconds() < 1) {
            line.problem("--token-ttl must be at least 1s");
        }
        return Optional.of(
                new WorkerSettings(
                        address(line),
                        endpoint(line),
                        clusterCidr(line),
                        dnsAddress(line),
                        repository,
                        ttl,
                        line.isOn(NO_FORCED_DETACH)));
    }

    private static Optional<WorkerSettings.Endpoint> endpoint(CommandLine line) {
        Matcher parts = HOST_AND_PORT.matcher(line.text(ENDPOINT));
        if (parts.matches() && NameRules.dnsSubdomain(parts.group(1)).isEmpty()) {
            OptionalInt port =
                    parts.group(2) == null
                            ? OptionalInt.empty()
                            : OptionalInt.of(Integer.parseInt(parts.group(2)));
            if (port.orElse(0) <= FlagChecks.MAX_PORT) {
                return Optional.of(new WorkerSettings.Endpoint(parts.group(1), port));
            }
        }
        if (line.optional(ENDPOINT).isPresent()) {
            line.problem(ENDPOINT, "is not HOST[:PORT], with a lowercase name or an IPv4 address");
        }
        return Optional.empty();
    }

    private static Optional<IpNetwork> clusterCidr(CommandLine line) {
        String text =
                line.isGiven("--cluster-cidr") ? line.text("--cluster-cidr") : DEFAULT_CLUSTER_CIDR;
        Optional<IpNetwork> pods = SimulationOptions.clusterCidr(text, 0, line);
        IpNetwork services = ServiceOptions.settings(line).network();
        if (pods.filter(each -> each.contains(services) || services.contains(each)).isPresent()) {
            line.problem("--cluster-cidr", "overlaps the network of services, " + services);
        }
        return pods;
    }

    /// The tenth address of the services, as in kubeadm.
    private static String dnsAddress(CommandLine line) {
        IpNetwork services = ServiceOptions.settings(line).network();
        if (services.address().family() != 4 || services.prefixLength() > MAX_SERVICE_PREFIX) {
            line.problem("--workers needs a first --service-cluster-ip-range of IPv4, from /28 up");
            return "";
        }
        return new AddressRange(services).address(9).toString();
    }

    private static String address(CommandLine line) {
        String text = line.optional("--advertise-address").orElse(gatewayHost(line));
        Optional<IpAddress> address = IpAddress.parse(text);
        if (address.filter(each -> each.address().isAnyLocalAddress()).isPresent()) {
            return ofDefaultRoute(line);
        }
        // The networks of services and pods are IPv4.
        if (address.filter(each -> each.family() == 4)
                .filter(each -> each.isGlobalUnicast() || each.address().isLoopbackAddress())
                .isEmpty()) {
            line.problem("--advertise-address must be an IPv4 unicast address, not " + text);
        }
        return text;
    }

    /// Connecting a datagram socket selects its source address, and sends nothing.
    private static String ofDefaultRoute(CommandLine line) {
        String cause = "no usable address";
        try (var socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(ELSEWHERE, 1));
            var source = new IpAddress(socket.getLocalAddress());
            if (source.isGlobalUnicast()) {
                return source.toString();
            }
        } catch (SocketException e) {
            cause = e.getMessage();
        }
        line.problem(
                "--workers needs --advertise-address on a machine without a default route ("
                        + cause
                        + ")");
        return "";
    }

    /// The address on which the gateway listens.
    static String gatewayHost(CommandLine line) {
        return line.isOn("--workers") && !line.isGiven("--bind-address")
                ? "0.0.0.0"
                : line.text("--bind-address");
    }
}
