package io.leme.store.rpc;

import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.leme.store.base.Ticker;
import io.leme.store.config.MemberSettings;
import io.leme.store.config.MemberSettings.Connections;
import io.leme.store.config.SocketUrl;
import io.leme.store.net.NettyPorts;
import io.leme.store.rpc.limit.ConnectionLimit;
import io.leme.store.rpc.limit.LoopTurns;
import io.leme.store.rpc.limit.TcpKeepAlive;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/// The sockets on which a member listens for clients and scrapers. Each has a gRPC server of its
/// own, because they differ in transport, TLS and services; all share the event loops.
final class ListenerGroup implements AutoCloseable {
    /// The number of bytes that a connection may buffer for its socket. With Netty's 64 KiB, a
    /// large response would stop after every fourth frame until the kernel has taken them.
    private static final WriteBufferWaterMark WRITE_BUFFER =
            new WriteBufferWaterMark(256 * 1024, 512 * 1024);

    private static final Duration CLOSE_TIMEOUT = Duration.ofMillis(1500);

    private final Ticker ticker;
    private final MemberSettings member;
    private final ByteBufAllocator buffers;
    private final Optional<ServerTls> tls;
    private final EventLoopGroup accepting;
    private final EventLoopGroup loops;
    private final List<Server> servers = new ArrayList<>();
    private final List<ServerChannel> sockets = new CopyOnWriteArrayList<>();

    /// @throws io.leme.store.config.InvalidSettingsException when the certificates cannot be used
    ListenerGroup(MemberSettings member, ByteBufAllocator buffers, Ticker ticker) {
        this.ticker = ticker;
        this.member = member;
        this.buffers = buffers;
        this.tls = member.security().client().map(ServerTls::of);
        this.accepting = NettyPorts.eventLoops("client-accept", 1);
        this.loops =
                LoopTurns.eventLoops("client-loop", Runtime.getRuntime().availableProcessors());
    }

    EventLoopGroup loops() {
        return loops;
    }

    /// Listens on `urls`, and returns them with the ports that were chosen and absolute paths.
    /// Connections wait in the kernel until [#accept] is called.
    ///
    /// @param flag names the URLs in errors
    /// @param services adds the services and the protocol negotiator to the server of a socket
    /// @throws io.leme.store.config.InvalidSettingsException when it cannot listen on one of them
    List<URI> listen(
            String flag,
            List<URI> urls,
            ConnectionLimit limit,
            BiConsumer<NettyServerBuilder, PortNegotiator.Schemes> services) {
        Map<URI, URI> bound = new HashMap<>();
        for (ListenSocket socket : ListenSocket.of(urls)) {
            try {
                NettyServerBuilder builder = builder(socket, limit);
                services.accept(builder, schemes(socket));
                Server server = builder.build();
                servers.add(server);
                server.start();
                if (socket.address() instanceof UnixDomainSocketAddress unix) {
                    UnixSocketFile.applyCallersUmask(unix.getPath());
                }
                socket.urls().forEach(url -> bound.put(url, bound(url, server.getPort())));
            } catch (IOException failure) {
                throw socket.unavailable(
                        flag, Objects.requireNonNullElse(failure.getCause(), failure));
            }
        }
        return urls.stream().map(url -> Objects.requireNonNull(bound.get(url))).toList();
    }

    private PortNegotiator.Schemes schemes(ListenSocket socket) {
        return new PortNegotiator.Schemes(
                socket.takesPlaintext(),
                socket.takesTls() ? Optional.of(tls.orElseThrow()) : Optional.empty());
    }

    private static URI bound(URI url, int port) {
        Optional<Path> file = new SocketUrl(url).unixPath();
        if (file.isEmpty()) {
            return URI.create(url.toString().replaceFirst(":0+$", ":" + port));
        }
        return URI.create(url.getScheme() + "://" + file.get().toUri().normalize().getRawPath());
    }

    private NettyServerBuilder builder(ListenSocket socket, ConnectionLimit limit)
            throws IOException {
        NettyServerBuilder builder = NettyServerBuilder.forAddress(socket.address());
        if (socket.address() instanceof UnixDomainSocketAddress unix) {
            UnixSocketFile.prepare(unix.getPath());
            // gRPC sets this option of TCP, and Netty would log a warning for each connection.
            builder.channelFactory(() -> notAccepting(new NioServerDomainSocketChannel(), limit))
                    .withChildOption(ChannelOption.SO_KEEPALIVE, null);
        } else if (socket.address() instanceof InetSocketAddress tcp && tcp.isUnresolved()) {
            throw new IOException("the host name is unknown");
        } else {
            // SO_REUSEADDR is on by default, in the JDK as in Go.
            builder.channelFactory(() -> notAccepting(new NioServerSocketChannel(), limit));
            TcpKeepAlive.options().forEach(builder::withChildOption);
            if (member.listeners().reusePort()) {
                builder.withOption(NioChannelOption.of(StandardSocketOptions.SO_REUSEPORT), true);
            }
        }
        Connections connections = member.connections();
        if (connections.pingAfter().isPositive() && connections.pingTimeout().isPositive()) {
            builder.keepAliveTime(connections.pingAfter().toMillis(), TimeUnit.MILLISECONDS)
                    .keepAliveTimeout(connections.pingTimeout().toMillis(), TimeUnit.MILLISECONDS);
        }
        return builder.bossEventLoopGroup(accepting)
                .workerEventLoopGroup(loops)
                .directExecutor()
                .withChildOption(ChannelOption.WRITE_BUFFER_WATER_MARK, WRITE_BUFFER)
                .withChildOption(ChannelOption.ALLOCATOR, buffers)
                .withChildOption(ChannelOption.RECVBUF_ALLOCATOR, LoopTurns.reads())
                .maxInboundMetadataSize(ConnectionLimit.MAX_HEADER_BYTES)
                .maxConcurrentCallsPerConnection(connections.maxStreams())
                .permitKeepAliveTime(connections.shortestPing().toMillis(), TimeUnit.MILLISECONDS)
                .permitKeepAliveWithoutCalls(true);
    }

    private ServerChannel notAccepting(ServerChannel socket, ConnectionLimit limit) {
        limit.guard(socket);
        socket.config().setAutoRead(false);
        sockets.add(socket);
        return socket;
    }

    /// Accepts connections on all sockets that it listens on so far.
    void accept() {
        sockets.stream().filter(Channel::isOpen).forEach(open -> open.config().setAutoRead(true));
    }

    /// Closes the sockets and sends GOAWAY on all connections. Calls that have begun continue.
    void shutdown() {
        servers.forEach(Server::shutdown);
    }

    /// As [#shutdown], and cancels the calls that have not ended after [#CLOSE_TIMEOUT].
    @Override
    public void close() {
        shutdown();
        long deadline = ticker.nanos() + CLOSE_TIMEOUT.toNanos();
        try {
            for (Server server : servers) {
                server.awaitTermination(deadline - ticker.nanos(), TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        servers.forEach(Server::shutdownNow);
        var _ = loops.shutdownGracefully(0, 500, TimeUnit.MILLISECONDS);
        var _ = accepting.shutdownGracefully(0, 500, TimeUnit.MILLISECONDS);
    }
}
