package io.leme.testbed.http;

import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PkiDirectory;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Server within this process, on a free loopback port, with one version of HTTP over TLS. It asks
/// for client certificates, but needs none.
public final class LocalTlsServer implements AutoCloseable {
    private static final String HOST = "127.0.0.1";

    private final EventLoopGroup loops =
            new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final PkiDirectory keys;
    private final Channel listening;

    /// @param keys issues the certificate of the server, and may have issued those of clients
    /// @param handlers adds the codec and the answers to a new connection, behind TLS
    public LocalTlsServer(
            HttpProtocol protocol, PkiDirectory keys, Consumer<ChannelPipeline> handlers)
            throws IOException {
        this.keys = keys;
        SslContext tls = tls(protocol, keys);
        this.listening =
                new ServerBootstrap()
                        .group(loops)
                        .channel(NioServerSocketChannel.class)
                        .childHandler(
                                new ChannelInitializer<SocketChannel>() {
                                    @Override
                                    protected void initChannel(SocketChannel channel) {
                                        channel.pipeline().addLast(tls.newHandler(channel.alloc()));
                                        handlers.accept(channel.pipeline());
                                    }
                                })
                        .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                        .syncUninterruptibly()
                        .channel();
    }

    private static SslContext tls(HttpProtocol protocol, PkiDirectory keys) throws IOException {
        CertificateProfile profile = CertificateProfile.server("leme-bench", List.of(HOST));
        IdentityFiles own = keys.identity("server", profile);
        return SslContextBuilder.forServer(own.certificate().toFile(), own.key().toFile())
                .trustManager(keys.authorityCertificate().toFile())
                .clientAuth(ClientAuth.OPTIONAL)
                .applicationProtocolConfig(protocol.negotiation())
                .build();
    }

    /// Its address, for a client without credentials.
    public ApiEndpoint endpoint() throws IOException {
        int port = ((InetSocketAddress) listening.localAddress()).getPort();
        return ApiEndpoint.anonymous(
                URI.create("https://" + HOST + ":" + port), keys.authorityCertificate());
    }

    @Override
    public void close() {
        var _ = listening.close().syncUninterruptibly();
        var _ = loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }
}
