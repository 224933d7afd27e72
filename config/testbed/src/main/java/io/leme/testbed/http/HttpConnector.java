package io.leme.testbed.http;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/// Opens connections to one API server.
public final class HttpConnector {
    private final ApiEndpoint endpoint;
    private final HttpProtocol protocol;
    private final SslContext tls;
    private final Map<String, String> headers;

    /// @throws IOException if a certificate or the key can't be used
    public HttpConnector(ApiEndpoint endpoint, HttpProtocol protocol) throws IOException {
        this(endpoint, protocol, tlsContext(endpoint, protocol), Map.of());
    }

    private HttpConnector(
            ApiEndpoint endpoint,
            HttpProtocol protocol,
            SslContext tls,
            Map<String, String> headers) {
        this.endpoint = endpoint;
        this.protocol = protocol;
        this.tls = tls;
        this.headers = new HashMap<>(headers);
        this.headers.putAll(endpoint.headers());
    }

    private static SslContext tlsContext(ApiEndpoint endpoint, HttpProtocol protocol)
            throws IOException {
        var builder =
                SslContextBuilder.forClient().applicationProtocolConfig(protocol.negotiation());
        var authorities = endpoint.trust().authorities();
        if (authorities.isEmpty()) {
            builder.trustManager(InsecureTrustManagerFactory.INSTANCE)
                    .endpointIdentificationAlgorithm(null);
        } else if (!authorities.get().isEmpty()) {
            builder.trustManager(authorities.get());
        }
        endpoint.client().ifPresent(own -> builder.keyManager(own.key(), own.chain()));
        return builder.build();
    }

    /// Whether `/readyz` succeeds.
    public boolean isServerReady() throws InterruptedException {
        try (HttpConnections connections = open(1, 1)) {
            var _ = connections.call(OutgoingRequest.get("/readyz")).await(200);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /// A connector whose connections add these headers to each request.
    ///
    /// @param added with names in lower case
    public HttpConnector withHeaders(Map<String, String> added) {
        return new HttpConnector(endpoint, protocol, tls, added);
    }

    /// Event loops for [#connect], which the caller shuts down.
    public static EventLoopGroup newLoops(int threads) {
        return new MultiThreadIoEventLoopGroup(
                threads,
                new DefaultThreadFactory("bench-http", true),
                Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
    }

    /// Opens `count` connections with `slotsEach` requests in flight on each.
    ///
    /// @throws IOException if one can't be made
    public HttpConnections open(int count, int slotsEach) throws IOException, InterruptedException {
        return open(List.of(this), count, slotsEach);
    }

    /// Like [#open(int, int)], with the connections assigned to several servers in turn.
    public static HttpConnections open(List<HttpConnector> servers, int count, int slotsEach)
            throws IOException, InterruptedException {
        HttpConnector server = servers.getFirst();
        EventLoopGroup loops =
                newLoops(Math.min(count, Runtime.getRuntime().availableProcessors()));
        List<HttpConnection> opened = new ArrayList<>();
        try {
            for (int number = 0; number < count; number++) {
                server = servers.get(number % servers.size());
                opened.add(server.dial(loops).get());
            }
            for (int number = 0; number < count; number++) {
                server = servers.get(number % servers.size());
                opened.get(number).handshake(server.protocol).get();
            }
            return new HttpConnections(loops, opened, slotsEach);
        } catch (ExecutionException e) {
            new HttpConnections(loops, opened, slotsEach).close();
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new IOException(server.endpoint.url() + ": " + cause.getMessage(), cause);
        } catch (InterruptedException | RuntimeException e) {
            new HttpConnections(loops, opened, slotsEach).close();
            throw e;
        }
    }

    /// Opens one connection without waiting. The result fails with an `IOException`.
    public CompletableFuture<HttpConnection> connect(EventLoopGroup loops) {
        return dial(loops).thenCompose(connection -> connection.handshake(protocol));
    }

    private CompletableFuture<HttpConnection> dial(EventLoopGroup loops) {
        RequestSender sender = protocol.newSender(endpoint, headers);
        ChannelFuture connecting =
                new Bootstrap()
                        .group(loops)
                        .channel(
                                Epoll.isAvailable()
                                        ? EpollSocketChannel.class
                                        : NioSocketChannel.class)
                        .option(ChannelOption.TCP_NODELAY, true)
                        .handler(new Initializer(sender))
                        .connect(endpoint.host(), endpoint.port());
        var connected = new CompletableFuture<HttpConnection>();
        var _ =
                connecting.addListener(result -> {
                    if (result.isSuccess()) {
                        connected.complete(new HttpConnection(connecting.channel(), sender));
                    } else {
                        connected.completeExceptionally(
                                new IOException(
                                        "no connection: " + result.cause(), result.cause()));
                    }
                });
        return connected;
    }

    private final class Initializer extends ChannelInitializer<SocketChannel> {
        private final RequestSender sender;

        Initializer(RequestSender sender) {
            this.sender = sender;
        }

        @Override
        protected void initChannel(SocketChannel channel) {
            String serverName = endpoint.serverName();
            channel.pipeline()
                    .addLast(tls.newHandler(channel.alloc(), serverName, endpoint.port()));
            sender.addTo(channel.pipeline());
        }
    }
}
