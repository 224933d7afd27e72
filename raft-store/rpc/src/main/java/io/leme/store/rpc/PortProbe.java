package io.leme.store.rpc;

import io.leme.common.lifecycle.Closer;
import io.leme.store.config.MemberSettings;
import io.leme.store.config.PortTlsSettings;
import io.leme.store.config.SocketUrl;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.NetworkChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.List;
import java.util.stream.Stream;

/// Finds out whether a member could listen, without serving anybody.
public final class PortProbe implements AutoCloseable {
    private final MemberSettings member;
    private final Closer sockets = new Closer();

    public PortProbe(MemberSettings member) {
        this.member = member;
    }

    /// Checks the URLs for clients and scrapers.
    ///
    /// @throws io.leme.store.config.InvalidSettingsException as [ClientPort#open] would
    public void checkClientUrls() {
        check("--listen-metrics-urls", member.urls().listenMetrics());
        check("--listen-client-urls", member.urls().listenClient());
        check("--listen-client-http-urls", member.urls().listenClientHttp());
    }

    /// @throws io.leme.store.config.InvalidSettingsException as [ClientPort#open] would
    public static void checkCertificates(PortTlsSettings settings) {
        ServerTls _ = ServerTls.of(settings);
    }

    /// Binds the address until this is closed.
    public void check(InetSocketAddress address) throws IOException {
        if (address.isUnresolved()) {
            throw new IOException("the host name is unknown");
        }
        // Scripts treat a listening port as a running member. But only sockets that listen conflict
        // with each other, which matters if two of the member's own URLs have this port.
        NetworkChannel socket =
                isNamedTwice(address.getPort()) ? ServerSocketChannel.open() : SocketChannel.open();
        sockets.add(socket).setOption(StandardSocketOptions.SO_REUSEADDR, true);
        if (member.listeners().reusePort()) {
            socket.setOption(StandardSocketOptions.SO_REUSEPORT, true);
        }
        try {
            socket.bind(address);
        } catch (UnsupportedAddressTypeException withoutIpv6) {
            throw new IOException("this machine has no IPv6", withoutIpv6);
        }
    }

    private void check(String flag, List<URI> urls) {
        for (ListenSocket socket : ListenSocket.of(urls)) {
            try {
                if (socket.address() instanceof UnixDomainSocketAddress unix) {
                    UnixSocketFile.prepare(unix.getPath());
                } else {
                    check((InetSocketAddress) socket.address());
                }
            } catch (IOException failure) {
                throw socket.unavailable(flag, failure);
            }
        }
    }

    /// Counts flags, because one flag often names a port for several addresses.
    private boolean isNamedTwice(int port) {
        var urls = member.urls();
        return Stream.of(
                                urls.listenPeers(),
                                urls.listenMetrics(),
                                urls.listenClient(),
                                urls.listenClientHttp())
                        .filter(each ->
                                each.stream().anyMatch(url -> new SocketUrl(url).port() == port))
                        .count()
                > 1;
    }

    @Override
    public void close() {
        sockets.close();
    }
}
