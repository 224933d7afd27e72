package io.leme.testbed.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoEventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http2.DefaultHttp2WindowUpdateFrame;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2GoAwayFrame;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2ResetFrame;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2StreamChannelBootstrap;
import io.netty.handler.codec.http2.Http2StreamFrameToHttpObjectCodec;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.Promise;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/// One connection. Requests wait for its TLS handshake. Each stream of HTTP/2 is a channel that
/// looks like a connection of HTTP/1.1.
///
/// Threads: any.
final class ApiChannel {
    private static final int MAX_LINE_BYTES = 4096;
    private static final int MAX_HEADER_BYTES = 10 << 20;
    private static final int MAX_CHUNK_BYTES = 64 << 10;

    /// Both windows are those of Go's client of HTTP/2.
    private static final int STREAM_WINDOW_BYTES = 4 << 20;

    private static final int CONNECTION_WINDOW_BYTES = 1 << 30;

    private final Route route;
    private final Channel socket;
    private final Exchanges exchanges;
    private final Promise<Channel> connected;
    private final Promise<Channel> secured;
    private volatile boolean goingAway;

    /// All that is needed to make a connection.
    ///
    /// @param tls absent for plaintext
    /// @param windowBytes of each stream
    record Route(
            ApiEndpoint endpoint,
            HttpProtocol protocol,
            Optional<SslContext> tls,
            int windowBytes) {
        Route(ApiEndpoint endpoint, HttpProtocol protocol, Optional<SslContext> tls) {
            this(endpoint, protocol, tls, STREAM_WINDOW_BYTES);
        }
    }

    /// Begins to connect.
    ApiChannel(Route route, EventLoopGroup loops) {
        this.route = route;
        EventLoop loop = loops.next();
        boolean nio = ((IoEventLoop) loop).isIoType(NioIoHandler.class);
        this.socket = nio ? new NioSocketChannel() : new EpollSocketChannel();
        this.exchanges = new Exchanges();
        socket.config().setOption(ChannelOption.TCP_NODELAY, true);
        var _ = loop.register(socket);
        this.connected = socket.eventLoop().newPromise();
        this.secured = socket.eventLoop().newPromise();
        socket.eventLoop().execute(this::connect);
    }

    static EventLoopGroup newLoops(int threads) {
        return new MultiThreadIoEventLoopGroup(
                threads,
                new DefaultThreadFactory("bench-http", true),
                Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
    }

    private void connect() {
        ApiEndpoint server = route.endpoint;
        route.tls.ifPresent(this::addTls);
        socket.pipeline().addLast(codec()).addLast(exchanges);
        ChannelFuture dialled = socket.connect(new InetSocketAddress(server.host(), server.port()));
        var _ =
                dialled.addListener(result -> {
                    if (!result.isSuccess()) {
                        refuse("no connection: " + result.cause());
                    } else if (route.tls.isEmpty()) {
                        // Later, because the codec has yet to send its preface.
                        socket.eventLoop().execute(this::admitRequests);
                    }
                    connected.trySuccess(socket);
                });
    }

    private void addTls(SslContext context) {
        ApiEndpoint server = route.endpoint;
        SslHandler tls = context.newHandler(socket.alloc(), server.serverName(), server.port());
        socket.pipeline().addLast(tls);
        var handshake = tls.handshakeFuture();
        var _ =
                handshake.addListener(result -> {
                    if (!result.isSuccess()) {
                        refuse("the TLS handshake failed: " + result.cause());
                    } else if (route.protocol == HttpProtocol.HTTP_1_1
                            || ApplicationProtocolNames.HTTP_2.equals(tls.applicationProtocol())) {
                        admitRequests();
                    } else {
                        refuse("the server does not support HTTP/2");
                    }
                });
    }

    private void admitRequests() {
        if (route.protocol == HttpProtocol.HTTP_2) {
            // No initial setting enlarges the window of the connection.
            var _ = socket.write(new DefaultHttp2WindowUpdateFrame(CONNECTION_WINDOW_BYTES));
        }
        secured.trySuccess(socket);
    }

    private ChannelHandler[] codec() {
        if (route.protocol == HttpProtocol.HTTP_1_1) {
            return new ChannelHandler[] {
                new HttpClientCodec(MAX_LINE_BYTES, MAX_HEADER_BYTES, MAX_CHUNK_BYTES)
            };
        }
        var settings = new Http2Settings().pushEnabled(false).maxHeaderListSize(MAX_HEADER_BYTES);
        var frames =
                Http2FrameCodecBuilder.forClient()
                        .initialSettings(settings.initialWindowSize(route.windowBytes))
                        // Delays requests above the server's limit instead of failing them.
                        .encoderEnforceMaxConcurrentStreams(true)
                        // Watches would keep a closed connection open.
                        .gracefulShutdownTimeoutMillis(0);
        return new ChannelHandler[] {frames.build(), new Http2MultiplexHandler(new Exchanges())};
    }

    private void refuse(String why) {
        secured.tryFailure(new IOException(route.endpoint.url() + ": " + why));
        close();
    }

    Route route() {
        return route;
    }

    /// Waits until TCP has connected or failed.
    void awaitSocket() throws InterruptedException {
        var _ = connected.await();
    }

    void awaitHandshake() throws IOException, InterruptedException {
        if (!secured.await().isSuccess()) {
            throw new IOException(secured.cause().getMessage(), secured.cause());
        }
    }

    /// Returns what cancels the request.
    ///
    /// A failure is never reported in a nested call, because Netty queues the listeners that a
    /// listener adds. So a reader may send the next request, which fails too.
    Runnable send(OutgoingRequest request, ResponseReader reader) {
        Exchanges carrier = route.protocol == HttpProtocol.HTTP_1_1 ? exchanges : new Exchanges();
        var _ =
                secured.addListener(result -> {
                    if (!result.isSuccess()) {
                        reader.failed(result.cause());
                    } else if (!socket.isActive()) {
                        reader.failed(new IOException("the connection is closed"));
                    } else if (!reader.hasEnded()) {
                        carrier.write(request, reader);
                    }
                });
        return () -> {
            try {
                socket.eventLoop().execute(() -> carrier.cancel(reader));
            } catch (RejectedExecutionException e) {
                reader.failed(e);
            }
        };
    }

    /// Also if the server has announced that it takes no further request.
    boolean isClosed() {
        return goingAway || !socket.isOpen();
    }

    void stopReading() {
        socket.pipeline().addFirst(new ReadBlocker());
        socket.config().setAutoRead(false);
    }

    /// Closes below TLS and HTTP/2, because they would try to send their last messages first.
    void disconnect() {
        ChannelHandlerContext first = socket.pipeline().firstContext();
        if (first != null) {
            var _ = first.close();
        }
    }

    void close() {
        var _ = socket.close();
    }

    /// Drops requests for more input, because decoders make them even without automatic reads.
    private static final class ReadBlocker extends ChannelOutboundHandlerAdapter {
        @Override
        public void read(ChannelHandlerContext context) {}
    }

    /// The last handler of the socket or of a stream. Responses come in the order of the requests.
    private final class Exchanges extends SimpleChannelInboundHandler<Object> {
        private final Queue<ResponseReader> readers = new ArrayDeque<>(1);
        private Channel channel = socket;
        private @Nullable Throwable error;

        void write(OutgoingRequest request, ResponseReader reader) {
            readers.add(reader);
            if (route.protocol == HttpProtocol.HTTP_2) {
                // On the event loop, a stream opens at once.
                var stream = new Http2StreamChannelBootstrap(socket).open();
                if (!stream.isSuccess()) {
                    reader.failed(new IOException("no stream", stream.cause()));
                    return;
                }
                channel = stream.getNow();
                channel.pipeline().addLast(new Http2StreamFrameToHttpObjectCodec(false), this);
            }
            reader.sentOn(channel);
            request.writeTo(channel, route.endpoint);
        }

        void cancel(ResponseReader reader) {
            reader.failed(new IOException("the client has stopped waiting"));
            if (readers.contains(reader)) {
                var _ = channel.close();
            }
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, Object message) {
            if (message instanceof Http2GoAwayFrame) {
                goingAway = true;
            }
            if (message instanceof HttpResponse head) {
                readers.element().began(head.status().code());
            }
            if (message instanceof HttpContent content) {
                readers.element().read(content.content());
            }
            if (message instanceof LastHttpContent last) {
                readers.element()
                        .endsWith(
                                last instanceof HttpResponse head
                                        ? head.headers()
                                        : last.trailingHeaders());
                readers.remove().completed();
            }
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof Http2ResetFrame reset) {
                Http2Error code = Http2Error.valueOf(reset.errorCode());
                error = new IOException("the server reset the stream: " + code);
            }
            context.fireUserEventTriggered(event);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            error = cause;
            var _ = context.close();
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            while (!readers.isEmpty()) {
                readers.remove()
                        .failed(
                                error == null
                                        ? new IOException("the connection was closed")
                                        : error);
            }
        }
    }
}
