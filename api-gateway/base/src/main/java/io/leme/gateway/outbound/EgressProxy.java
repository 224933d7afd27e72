package io.leme.gateway.outbound;

import io.leme.machinery.clock.WaitLimit;
import io.netty.channel.Channel;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;

/// A Konnectivity server, or another proxy that an egress selection names. As in kube-apiserver,
/// each tunnel has its own connection to it, so a stalled reader holds up no other, and a restart
/// leaves no state behind.
///
/// Threads: any; callers block. An interrupt cancels the dial.
public final class EgressProxy {
    private static final Duration MAX_DIAL_TIME = Duration.ofSeconds(30);

    /// A node chooses its own host name, which must not add lines to a request for the proxy.
    private static final Pattern TARGET = Pattern.compile("([\\w.-]+|\\[[\\w:.%]+]):\\d+");

    private final Endpoint endpoint;
    private final DialObserver observer;

    sealed interface Endpoint {}

    /// @param tls asked for each connection, because certificates are rotated
    record Tcp(HttpUrl url, Optional<Supplier<DialOptions>> tls) implements Endpoint {}

    /// @param grpc false for HTTP CONNECT
    record Unix(Path socket, boolean grpc) implements Endpoint {}

    EgressProxy(Endpoint endpoint, DialObserver observer) {
        this.endpoint = endpoint;
        this.observer = observer;
    }

    /// Opens a tunnel for blocking calls. The socket has only its streams and its read timeout.
    ///
    /// @param target if it is unresolved, the proxy looks it up
    /// @param serverName that the target has to prove, if there is `tls`
    /// @param timeout for the tunnel, and again for the TLS handshake; zero for the longest
    public Socket socket(
            InetSocketAddress target, String serverName, Optional<SSLContext> tls, Duration timeout)
            throws IOException {
        Duration time = timeout.isZero() ? MAX_DIAL_TIME : timeout;
        Optional<SslHandler> handshake =
                tls.map(each -> Dialer.tls(each, serverName, target.getPort(), false));
        try {
            TunnelSocket socket = dial(target, time, tunnel -> new TunnelSocket(tunnel, handshake));
            try {
                awaitHandshake(handshake, new WaitLimit(time));
                return socket;
            } catch (IOException | InterruptedException failure) {
                socket.close();
                throw failure;
            }
        } catch (InterruptedException _) {
            throw OutboundErrors.canceled();
        }
    }

    /// @param attach adds the handlers for the target's bytes, before the first of them is read
    <T> T dial(InetSocketAddress target, Duration timeout, Function<Channel, T> attach)
            throws IOException, InterruptedException {
        String address = NetUtil.toSocketAddressString(target);
        if (!TARGET.matcher(address).matches()) {
            throw new IOException("dial tcp: invalid host name");
        }
        var limit = new WaitLimit(timeout.compareTo(MAX_DIAL_TIME) < 0 ? timeout : MAX_DIAL_TIME);
        var dial = new Dial<>(address, limit, attach);
        var ended =
                observer.started(
                        isGrpc() ? "grpc" : "http_connect",
                        endpoint instanceof Tcp ? "tcp" : "uds");
        try {
            return switch (endpoint) {
                case Tcp tcp ->
                        Dialer.firstOf(
                                Dialer.lookUp(tcp.url(), limit),
                                limit,
                                (each, millis) -> dial.open(each, tls(tcp), Dialer.socket(millis)));
                case Unix unix ->
                        dial.open(
                                UnixDomainSocketAddress.of(unix.socket()),
                                Optional.empty(),
                                new NioDomainSocketChannel(
                                        SocketChannel.open(StandardProtocolFamily.UNIX)));
            };
        } catch (IOException failure) {
            throw new IOException(
                    "dialing " + address + " through the egress proxy: " + failure.getMessage(),
                    failure);
        } finally {
            ended.accept(dial.stage);
        }
    }

    private boolean isGrpc() {
        return endpoint instanceof Unix unix && unix.grpc();
    }

    private static Optional<SslHandler> tls(Tcp tcp) throws IOException {
        if (tcp.tls().isEmpty()) {
            return Optional.empty();
        }
        DialOptions options = tcp.tls().get().get();
        String name = options.serverName().isEmpty() ? tcp.url().host() : options.serverName();
        return Optional.of(Dialer.tls(options.tls(), name, tcp.url().port(), false));
    }

    private static void awaitHandshake(Optional<SslHandler> tls, WaitLimit limit)
            throws IOException, InterruptedException {
        if (tls.isPresent()) {
            var _ = OutboundErrors.await(tls.get().handshakeFuture(), limit);
        }
    }

    private final class Dial<T> {
        private final String target;
        private final WaitLimit limit;
        private final Function<Channel, T> attach;
        private DialObserver.Stage stage = DialObserver.Stage.CONNECT;

        Dial(String target, WaitLimit limit, Function<Channel, T> attach) {
            this.target = target;
            this.limit = limit;
            this.attach = attach;
        }

        T open(SocketAddress proxy, Optional<SslHandler> tls, Channel channel)
                throws IOException, InterruptedException {
            var tunnel = new CompletableFuture<Channel>();
            // Nobody waits for `tunnel` itself, so `attach` runs on the thread of the channel.
            CompletableFuture<T> attached = tunnel.thenApply(attach);
            try {
                Dialer.register(channel, limit);
                tls.ifPresent(channel.pipeline()::addLast);
                if (isGrpc()) {
                    GrpcTunnel.install(channel, target, tunnel);
                } else {
                    channel.pipeline().addLast(new ConnectTunnel(target, tunnel));
                }
                var _ = OutboundErrors.await(channel.connect(proxy), limit);
                awaitHandshake(tls, limit);
                stage = DialObserver.Stage.PROXY;
                T result = OutboundErrors.await(attached, limit);
                stage = DialObserver.Stage.DONE;
                return result;
            } catch (IOException | InterruptedException | RuntimeException failure) {
                PooledConnection.closeLater(channel);
                throw failure;
            }
        }
    }
}
