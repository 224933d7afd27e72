package io.leme.store.config;

import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/// The socket that a URL of etcd names: `http` and `https` with a host and a port, or `unix` and
/// `unixs` with a file.
///
/// [URI#getHost] is no substitute, because it is null for names with an underscore, which Docker
/// gives to containers.
public record SocketUrl(URI url) {
    /// Parses an endpoint as etcdctl takes it; empty if it is malformed.
    ///
    /// @param secure whether one without a scheme uses TLS
    public static Optional<URI> endpoint(String text, boolean secure) {
        try {
            String scheme = secure ? "https://" : "http://";
            var socket =
                    new SocketUrl(
                            new URI(
                                    text.matches("(?i)(https?://|unixs?:).*")
                                            ? text
                                            : scheme + text));
            boolean hasAddress =
                    socket.port() > 0 && socket.port() <= 0xffff && !socket.host().isEmpty();
            return socket.isUnix() || hasAddress
                    ? Optional.of(socket.withoutUser())
                    : Optional.empty();
        } catch (URISyntaxException _) {
            return Optional.empty();
        }
    }

    /// The URL without `USER:PASSWORD@`, which no connection uses, and which would get into logs.
    URI withoutUser() {
        return isUnix() ? url : URI.create(url.toString().replaceFirst("//[^/]*@", "//"));
    }

    /// Whether connections use TLS.
    public boolean isSecure() {
        return scheme().equals("https") || scheme().equals("unixs");
    }

    /// The file of a Unix domain socket; empty for TCP. As in etcd, `unix://name:2379` is the file
    /// `name:2379` in the working directory.
    public Optional<Path> unixPath() {
        if (!isUnix()) {
            return Optional.empty();
        }
        return Optional.of(
                Path.of(
                        url.isOpaque()
                                ? url.getSchemeSpecificPart()
                                : authority() + url.getPath()));
    }

    /// The host name or the address, without the brackets of IPv6; empty if there is none.
    public String host() {
        String authority = authority();
        String host = port() < 0 ? authority : authority.substring(0, authority.lastIndexOf(':'));
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }

    /// The port; 0 is any free port, and -1 is none.
    public int port() {
        String authority = authority();
        int colon = authority.lastIndexOf(':');
        String digits = authority.substring(colon + 1);
        return colon >= 0 && digits.matches("\\d{1,5}") ? Integer.parseInt(digits) : -1;
    }

    /// Whether both URLs have the same scheme and port, and hosts with an address in common. Looks
    /// up host names that differ.
    public boolean isSameSocket(SocketUrl other) {
        if (isUnix() || !scheme().equals(other.scheme()) || port() != other.port()) {
            return equals(other);
        }
        return host().equalsIgnoreCase(other.host())
                || !Collections.disjoint(addresses(), other.addresses());
    }

    /// Whether both lists name the same sockets, in any order.
    public static boolean areSameSockets(List<URI> these, List<URI> those) {
        return these.size() == those.size()
                && these.stream()
                        .map(SocketUrl::new)
                        .allMatch(url ->
                                those.stream().map(SocketUrl::new).anyMatch(url::isSameSocket));
    }

    private List<InetAddress> addresses() {
        try {
            return List.of(InetAddress.getAllByName(host()));
        } catch (UnknownHostException unknown) {
            return List.of();
        }
    }

    boolean isUnix() {
        return scheme().equals("unix") || scheme().equals("unixs");
    }

    String scheme() {
        return Objects.requireNonNullElse(url.getScheme(), "").toLowerCase(Locale.ROOT);
    }

    private String authority() {
        String authority = Objects.requireNonNullElse(url.getAuthority(), "");
        return authority.substring(authority.lastIndexOf('@') + 1);
    }
}
