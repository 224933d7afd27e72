package io.leme.gateway.outbound;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.common.tls.IdentityKeyManager;
import io.leme.machinery.clock.WaitLimit;
import io.leme.machinery.pki.ClientTls;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.proxy.HttpProxyHandler;
import io.netty.handler.proxy.ProxyConnectException;
import io.netty.handler.proxy.ProxyHandler;
import io.netty.handler.proxy.Socks5ProxyHandler;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.StandardConstants;
import jdk.net.ExtendedSocketOptions;

/// Opens one connection: DNS lookup, TCP, proxy tunnel and TLS handshake.
///
/// @param onIdle runs whenever the connection has no request any more
/// @param limit of the request that needs the connection
record Dialer(
        ConnectionRoute route,
        Http2Options http2,
        TlsLibrary library,
        Runnable onIdle,
        WaitLimit limit) {
    private static final long MAX_CONNECT_MILLIS = 30_000;
    private static final long MIN_CONNECT_MILLIS = 2_000;
    private static final int KEEP_ALIVE_SECONDS = 30;
    private static final int MAX_THREADS = 4;

    /// Shared by the process like the JDK's pollers of sockets, because clients come and go with
    /// the files and objects that configure them.
    private static final EventLoopGroup LOOPS =
            new MultiThreadIoEventLoopGroup(
                    Math.min(MAX_THREADS, Runtime.getRuntime().availableProcessors()),
                    new DefaultThreadFactory("outbound", true),
                    NioIoHandler.newFactory());

    @FunctionalInterface
    interface Connector<T> {
        T connect(InetSocketAddress address, int timeoutMillis)
                throws IOException, InterruptedException;
    }

    PooledConnection dial() throws IOException, InterruptedException {
        PooledConnection connection;
        try {
            Optional<EgressProxy> egress = route.options().egress();
            connection =
                    egress.isPresent()
                            ? egress.get()
                                    .dial(
                                            route.options().address().orElseGet(this::endOfTunnel),
                                            limit.left(),
                                            this::pooled)
                            : connectToAny();
        } catch (IOException failure) {
            throw route.proxy().isEmpty()
                    ? failure
                    : new IOException("proxyconnect tcp: " + failure.getMessage(), failure);
        }
        try {
            String name = route.options().serverName();
            Optional<SslHandler> tls =
                    route.origin().isSecure()
                            ? Optional.of(
                                    tls(
                                            name.isEmpty() ? route.origin().host() : name,
                                            http2.enabled() && route.options().http2()))
                            : Optional.empty();
            return OutboundErrors.await(connection.start(tls), limit);
        } catch (IOException | InterruptedException | RuntimeException failure) {
            var _ = connection.channel().close();
            throw failure;
        }
    }

    private PooledConnection pooled(Channel channel) {
        return new PooledConnection(channel, route, http2, onIdle);
    }

    private PooledConnection connectToAny() throws IOException, InterruptedException {
        List<InetSocketAddress> addresses =
                route.proxy().isEmpty() && route.options().address().isPresent()
                        ? List.of(route.options().address().get())
                        : lookUp(route.proxy().orElse(route.origin()), limit);
        return firstOf(addresses, limit, this::connect);
    }

    /// As in Go, the addresses of a host share the time, and the first failure is reported.
    static <T> T firstOf(List<InetSocketAddress> addresses, WaitLimit limit, Connector<T> connector)
            throws IOException, InterruptedException {
        List<IOException> failures = new ArrayList<>();
        for (InetSocketAddress address : addresses) {
            long share =
                    Math.min(limit.left().toMillis(), MAX_CONNECT_MILLIS)
                            / (addresses.size() - failures.size());
            try {
                return connector.connect(address, (int) Math.max(share, MIN_CONNECT_MILLIS));
            } catch (SocketException failure) {
                failures.add(
                        new IOException(
                                "dial tcp "
                                        + NetUtil.toSocketAddressString(address)
                                        + ": "
                                        + reason(failure),
                                failure));
            }
        }
        throw failures.getFirst();
    }

    private static String reason(SocketException failure) {
        String text = String.valueOf(failure.getMessage());
        return switch (failure) {
            case ConnectTimeoutException _ -> "i/o timeout";
            case ProxyConnectException _ -> text;
            default -> "connect: " + text.replaceFirst(":.*", "").toLowerCase(Locale.ROOT);
        };
    }

    /// The resolver of the system has a thread of its own, because it heeds no interrupt or limit.
    static List<InetSocketAddress> lookUp(HttpUrl server, WaitLimit limit)
            throws IOException, InterruptedException {
        var lookup = new FutureTask<>(() -> InetAddress.getAllByName(server.host()));
        if (HttpUrl.literal(server.host()).isPresent()) {
            lookup.run();
        } else {
            Thread.ofPlatform().daemon().name("outbound-lookup").start(lookup);
        }
        try {
            return Stream.of(OutboundErrors.await(lookup, limit))
                    .map(each -> new InetSocketAddress(each, server.port()))
                    .toList();
        } catch (UnknownHostException unknown) {
            throw new IOException("dial tcp: lookup " + server.host() + ": no such host", unknown);
        }
    }

    /// @param address of the proxy, if there is one
    private PooledConnection connect(InetSocketAddress address, int timeoutMillis)
            throws IOException, InterruptedException {
        Channel channel = socket(timeoutMillis);
        try {
            register(channel, limit);
            if (route.proxy().filter(HttpUrl::isSecure).isPresent()) {
                channel.pipeline().addLast(tls(route.proxy().get().host(), false));
            }
            Optional<ProxyHandler> tunnel =
                    route.proxy()
                            .filter(_ -> route.forwardingProxy().isEmpty())
                            .map(proxy -> tunnel(proxy, address));
            tunnel.ifPresent(channel.pipeline()::addLast);
            var connection = pooled(channel);
            var _ =
                    OutboundErrors.await(
                            channel.connect(tunnel.isPresent() ? endOfTunnel() : address), limit);
            if (tunnel.isPresent()) {
                var _ = OutboundErrors.await(tunnel.get().connectFuture(), limit);
            }
            return connection;
        } catch (IOException | InterruptedException | RuntimeException failure) {
            // This follows the registration, for which the wait may have ended early.
            PooledConnection.closeLater(channel);
            throw failure;
        }
    }

    static void register(Channel channel, WaitLimit limit)
            throws IOException, InterruptedException {
        var _ = OutboundErrors.await(LOOPS.register(channel), limit);
    }

    static Channel socket(int timeoutMillis) throws IOException {
        var channel = new NioSocketChannel(SocketChannel.open());
        channel.config().setKeepAlive(true).setConnectTimeoutMillis(timeoutMillis);
        for (var option :
                List.of(
                        ExtendedSocketOptions.TCP_KEEPIDLE,
                        ExtendedSocketOptions.TCP_KEEPINTERVAL)) {
            channel.config().setOption(NioChannelOption.of(option), KEEP_ALIVE_SECONDS);
        }
        return channel;
    }

    /// The proxy looks the name up, which this machine may be unable to.
    private InetSocketAddress endOfTunnel() {
        HttpUrl end =
                route.options()
                        .address()
                        .map(each -> HttpUrl.of("https", each))
                        .orElse(route.origin());
        return InetSocketAddress.createUnresolved(end.host(), end.port());
    }

    private static ProxyHandler tunnel(HttpUrl proxy, InetSocketAddress address) {
        ProxyHandler tunnel =
                proxy.scheme().startsWith("http")
                        ? proxy.user()
                                .map(user ->
                                        new HttpProxyHandler(address, user.name(), user.password()))
                                .orElseGet(() -> new HttpProxyHandler(address))
                        : proxy.user()
                                .map(user ->
                                        new Socks5ProxyHandler(
                                                address, user.name(), user.password()))
                                .orElseGet(() -> new Socks5ProxyHandler(address));
        tunnel.setConnectTimeoutMillis(MAX_CONNECT_MILLIS);
        return tunnel;
    }

    private SslHandler tls(String host, boolean offersHttp2) throws IOException {
        DialOptions options = route.options();
        if (library == TlsLibrary.JDK) {
            return tls(options.tls(), host, route.origin().port(), offersHttp2);
        }
        var builder =
                SslContextBuilder.forClient()
                        .trustManager(ClientTls.trustManager(options.authorities()));
        options.identity().map(IdentityKeyManager::new).ifPresent(builder::keyManager);
        return builder.build()
                .newHandler(ByteBufAllocator.DEFAULT, serverName(host), route.origin().port());
    }

    /// Without a dot at the end, or the zone of an address.
    private static String serverName(String host) {
        return host.replaceFirst("\\.$|%.*", "");
    }

    /// Netty gives the handshake ten seconds, as client-go does.
    static SslHandler tls(SSLContext context, String host, int port, boolean offersHttp2) {
        String name = serverName(host);
        SSLEngine engine = context.createSSLEngine(name, port);
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setApplicationProtocols(
                offersHttp2 ? new String[] {"h2", "http/1.1"} : new String[] {"http/1.1"});
        if (HttpUrl.literal(name).isEmpty()) {
            // By itself the JDK sends no name without a dot, and SNIHostName takes no underscore.
            parameters.setServerNames(
                    List.of(
                            new SNIServerName(
                                    StandardConstants.SNI_HOST_NAME, name.getBytes(UTF_8)) {}));
        }
        engine.setSSLParameters(parameters);
        return new SslHandler(engine);
    }
}
