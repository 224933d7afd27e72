package io.leme.store.ratis.transport;

import io.leme.store.ratis.config.RatisSettings.Address;
import io.leme.store.ratis.config.RatisSettings.PeerListeners;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ServerChannel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// The listening sockets of the peer port.
public final class PeerSockets implements AutoCloseable {
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    private final PeerEventLoop loop;
    private final StreamService service;
    private final List<Address> bound = new ArrayList<>();
    private final ChannelGroup channels;
    private final PeerLimits limits = PeerLimits.ofHeap();

    private PeerSockets(PeerEventLoop loop, StreamService service) {
        this.loop = loop;
        this.service = service;
        channels = new DefaultChannelGroup(loop.netty(), true);
    }

    /// @param tls if present, callers must show a certificate, except on the sockets of plain text
    /// @throws IOException if one of the addresses is not available
    public static PeerSockets open(
            PeerEventLoop loop,
            PeerListeners listeners,
            Optional<PeerTlsHandlers> tls,
            StreamService service)
            throws IOException {
        var sockets = new PeerSockets(loop, service);
        for (Address address : listeners.addresses()) {
            ChannelFuture binding =
                    sockets.bootstrap(
                                    listeners.reusePort(),
                                    tls.filter(_ -> !listeners.plaintext().contains(address)))
                            .bind(address.host(), address.port())
                            .awaitUninterruptibly();
            if (!binding.isSuccess()) {
                sockets.close();
                Throwable cause = binding.cause();
                String why = Objects.requireNonNullElse(cause.getMessage(), "Unresolved address");
                throw new IOException("cannot listen for peers on " + address + ": " + why, cause);
            }
            sockets.channels.add(binding.channel());
            int port = ((InetSocketAddress) binding.channel().localAddress()).getPort();
            sockets.bound.add(new Address(address.host(), port));
        }
        // Only now, because a member whose first start fails forgets what it has answered.
        sockets.channels.stream()
                .filter(ServerChannel.class::isInstance)
                .forEach(socket -> socket.config().setAutoRead(true));
        return sockets;
    }

    private ServerBootstrap bootstrap(boolean reusePort, Optional<PeerTlsHandlers> tls) {
        var bootstrap = new ServerBootstrap();
        if (reusePort) {
            bootstrap.option(NioChannelOption.of(StandardSocketOptions.SO_REUSEPORT), true);
        }
        return bootstrap
                .group(loop.netty())
                .channelFactory(NioServerSocketChannel::new)
                .option(ChannelOption.AUTO_READ, false)
                .childOption(ChannelOption.ALLOCATOR, loop.buffers())
                .childHandler(
                        new ChannelInitializer<>() {
                            @Override
                            protected void initChannel(Channel channel) {
                                channels.add(channel);
                                tls.ifPresent(handlers -> handlers.accept(channel));
                                PeerConnection.serve(loop, channel, service, limits);
                            }
                        });
    }

    /// The addresses, with the ports that were chosen for port 0.
    public List<Address> addresses() {
        return List.copyOf(bound);
    }

    /// Also closes the connections that have come in, after the replies that were sent by now.
    /// Waits for that, so no listener gets a message afterwards.
    @Override
    public void close() {
        var closed = new CompletableFuture<Void>();
        loop.afterFlush(() -> {
            var _ = channels.close().addListener(_ -> closed.complete(null));
        });
        closed.completeOnTimeout(null, CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).join();
    }
}
