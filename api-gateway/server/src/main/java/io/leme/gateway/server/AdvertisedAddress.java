package io.leme.gateway.server;

import io.leme.machinery.meta.format.IpAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.URI;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The addresses by which clients reach a server, derived from the address that it listens on.
///
/// @param listen with the port that was opened
/// @param configured address for other machines; empty to derive it
/// @param externalHost takes the place of that address in URLs, with or without a port
public record AdvertisedAddress(
        InetSocketAddress listen, Optional<String> configured, Optional<String> externalHost) {
    private static final Set<String> ALSO_LOCAL =
            Set.of("localhost", "127.0.0.1", "::1", "0.0.0.0", "::");

    private static final Logger LOG = LoggerFactory.getLogger(AdvertisedAddress.class);

    /// The host for clients on this machine: `localhost` if that reaches the server, else the
    /// address it listens on.
    public static String of(String listenHost) {
        return ALSO_LOCAL.contains(listenHost) ? "localhost" : listenHost;
    }

    /// The address for clients on other machines; empty if they can't reach the server.
    Optional<String> host() {
        return host(4);
    }

    /// @param family 4 or 6: of the address to look for if the server listens on all
    Optional<String> host(int family) {
        InetAddress known = configured.map(InetAddress::ofLiteral).orElse(listen.getAddress());
        if (!known.isAnyLocalAddress()) {
            return Optional.of(known)
                    .filter(each -> !each.isLoopbackAddress())
                    .map(InetAddress::getHostAddress);
        }
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(each -> new IpAddress(each).family() == family)
                    .filter(each -> !each.isLoopbackAddress() && !each.isLinkLocalAddress())
                    .map(each -> each.getHostAddress().replaceFirst("%.*", ""))
                    .findFirst();
        } catch (SocketException e) {
            LOG.debug("This machine's addresses can't be read", e);
            return Optional.empty();
        }
    }

    /// Where others reach the server.
    String url() {
        if (externalHost.isPresent()) {
            String url = "https://" + externalHost.get();
            return URI.create(url).getPort() < 0 ? url + ":" + listen.getPort() : url;
        }
        return url(host().orElse("localhost"), listen.getPort());
    }

    /// `https://HOST:PORT`, for clients on this machine.
    public static String url(String listenHost, int port) {
        String host = of(listenHost);
        return "https://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
