package io.leme.store.rpc;

import io.leme.store.config.InvalidSettingsException;
import io.leme.store.config.SocketUrl;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A socket to listen on, and the URLs that name it. As in etcd, one socket may have a URL with TLS
/// and one without.
record ListenSocket(SocketAddress address, List<URI> urls) {
    /// The sockets of the URLs, in their order. Each URL with port 0 has a socket of its own.
    static List<ListenSocket> of(List<URI> urls) {
        Map<Object, List<URI>> groups = new LinkedHashMap<>();
        for (URI url : urls) {
            SocketAddress address = address(url);
            boolean anyPort = address instanceof InetSocketAddress tcp && tcp.getPort() == 0;
            groups.computeIfAbsent(anyPort ? url : address, _ -> new ArrayList<>()).add(url);
        }
        return groups.values().stream()
                .map(group -> new ListenSocket(address(group.getFirst()), List.copyOf(group)))
                .toList();
    }

    static SocketAddress address(URI url) {
        SocketUrl socket = new SocketUrl(url);
        if (socket.unixPath().isPresent()) {
            return UnixDomainSocketAddress.of(socket.unixPath().get());
        }
        return socket.host().isEmpty()
                ? new InetSocketAddress(socket.port())
                : new InetSocketAddress(socket.host(), socket.port());
    }

    boolean takesTls() {
        return urls.stream().anyMatch(url -> new SocketUrl(url).isSecure());
    }

    boolean takesPlaintext() {
        return urls.stream().anyMatch(url -> !new SocketUrl(url).isSecure());
    }

    /// The error for a socket of this flag on which the member cannot listen.
    InvalidSettingsException unavailable(String flag, Throwable cause) {
        return new InvalidSettingsException(
                "%s: cannot listen on %s: %s".formatted(flag, urls, cause.getMessage()));
    }
}
