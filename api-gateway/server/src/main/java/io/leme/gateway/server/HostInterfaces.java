package io.leme.gateway.server;

import io.leme.machinery.meta.format.IpAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Chooses this machine's address as Kubernetes' `ChooseHostInterface` does: that of the default
/// route's interface, or else that of the first interface that is up.
final class HostInterfaces {
    private static final Logger LOG = LoggerFactory.getLogger(HostInterfaces.class);

    /// A line of Linux's table in which destination and mask are zero.
    private static final Pattern DEFAULT_V4 =
            Pattern.compile("(?m)^(?<name>\\S+)\\s+0{8}(\\s+\\S+){5}\\s+0{8}\\s");

    private static final Pattern DEFAULT_V6 = Pattern.compile("(?m)^0{32} 00 .* (?<name>\\S+)$");

    private HostInterfaces() {}

    /// @param family 4 or 6
    static Optional<InetAddress> address(int family) {
        try {
            // The JDK lists the newest address first, which may be one that moves between machines.
            return byPreference(family).stream()
                    .flatMap(each -> each.inetAddresses().toList().reversed().stream())
                    .filter(each -> new IpAddress(each).family() == family)
                    .filter(each -> !each.isLoopbackAddress() && !each.isLinkLocalAddress())
                    .findFirst();
        } catch (IOException e) {
            LOG.debug("This machine's addresses can't be read", e);
            return Optional.empty();
        }
    }

    private static List<NetworkInterface> byPreference(int family) throws IOException {
        List<NetworkInterface> all =
                NetworkInterface.networkInterfaces()
                        .sorted(Comparator.comparingInt(NetworkInterface::getIndex))
                        .toList();
        List<NetworkInterface> preferred = new ArrayList<>();
        Path table = Path.of(family == 4 ? "/proc/net/route" : "/proc/net/ipv6_route");
        if (Files.isReadable(table)) {
            for (String name : defaultRoutes(Files.readString(table), family)) {
                all.stream().filter(each -> each.getName().equals(name)).forEach(preferred::add);
            }
        }
        for (NetworkInterface each : all) {
            if (each.isUp() && !each.isLoopback() && !each.isPointToPoint()) {
                preferred.add(each);
            }
        }
        preferred.addAll(all);
        return preferred;
    }

    /// The names of their interfaces. Linux lists the lowest metric first, and has a route on `lo`
    /// that only rejects packets.
    static List<String> defaultRoutes(String table, int family) {
        return (family == 4 ? DEFAULT_V4 : DEFAULT_V6)
                .matcher(table)
                .results()
                .map(route -> route.group("name"))
                .filter(name -> !name.equals("lo"))
                .toList();
    }
}
