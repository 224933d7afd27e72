package io.leme.gateway.server;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The addresses by which clients reach a server, derived from the address that it listens on.
///
/// @param listen with the port that was opened
/// @param configured address for other machines; empty to derive it
/// @param externalHost takes the place of that address in URLs, with or without a port
public record AdvertisedAddress(
        InetSocketAddress listen, Optional<String> configured, Optional<String> externalHost) {
    private static final Set<String> ALSO_LOCAL =
            Set.of("localhost", "127.0.0.1", "::1", "0.0.0.0", "::");

    /// The host for clients on this machine: `localhost` if that reaches the server, else the
    /// address it listens on.
    public static String of(String listenHost) {
        return ALSO_LOCAL.contains(listenHost) ? "localhost" : listenHost;
    }

    /// The address for clients on other machines; empty if they can't reach the server.
    public Optional<String> host() {
        return listen.getAddress() instanceof Inet6Address ? host(4).or(() -> host(6)) : host(4);
    }

    /// The addresses of both families and the external host, as a certificate names them.
    public List<String> names() {
        return Stream.of(host(4), host(6), externalName())
                .flatMap(Optional::stream)
                .distinct()
                .toList();
    }

    /// The external host without its port and brackets.
    public Optional<String> externalName() {
        return externalHost.map(
                each -> URI.create("https://" + each).getHost().replaceAll("[\\[\\]]|\\.$", ""));
    }

    /// @param family 4 or 6: of the address to look for if the server listens on all
    public Optional<String> host(int family) {
        InetAddress known = configured.map(InetAddress::ofLiteral).orElse(listen.getAddress());
        if (!known.isAnyLocalAddress()) {
            return Optional.of(known)
                    .filter(each -> !each.isLoopbackAddress())
                    .map(AdvertisedAddress::withoutZone);
        }
        return HostInterfaces.address(family).map(AdvertisedAddress::withoutZone);
    }

    private static String withoutZone(InetAddress address) {
        return address.getHostAddress().replaceFirst("%.*", "");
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
