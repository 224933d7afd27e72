package io.leme.testbed.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.Promise;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// One connection. Requests wait for its TLS handshake.
///
/// Threads: any. The methods of subclasses run on the event loop.
abstract sealed class ApiChannel permits Http1Channel, Http2Channel {
    private final Route route;
    private final Channel channel;
    private final Promise<Channel> connected;
    private final Promise<Channel> secured;
    private volatile boolean goingAway;

    /// All that is needed to make a connection.
    record Route(ApiEndpoint endpoint, HttpProtocol protocol, SslContext tls) {
        ApiChannel dial(EventLoopGroup loops) {
            Channel socket =
                    Epoll.isAvailable() ? new EpollSocketChannel() : new NioSocketChannel();
            socket.config().setOption(ChannelOption.TCP_NODELAY, true);
            var _ = loops.register(socket);
            ApiChannel made =
                    switch (protocol) {
                        case HTTP_1_1 -> new Http1Channel(this, socket);
                        case HTTP_2 -> new Http2Channel(this, socket);
                    };
            socket.eventLoop().execute(made::connect);
            return made;
        }
    }

    ApiChannel(Route route, Channel channel) {
        this.route = route;
        this.channel = channel;
        this.connected = channel.eventLoop().newPromise();
        this.secured = channel.eventLoop().newPromise();
    }

    static EventLoopGroup newLoops(int threads) {
        return new MultiThreadIoEventLoopGroup(
                threads,
                new DefaultThreadFactory("bench-http", true),
                Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
    }

    /// Adds the codec of the protocol, behind TLS.
    abstract void addCodec(ChannelPipeline pipeline);

    abstract void write(OutgoingRequest request, ResponseReader reader);

    /// Tells the server that nobody waits for a response any more.
    abstract void abandon(ResponseReader reader);

    private void connect() {
        ApiEndpoint server = route.endpoint;
        SslHandler tls = route.tls.newHandler(channel.alloc(), server.serverName(), server.port());
        addCodec(channel.pipeline().addLast(tls));
        var _ =
                tls.handshakeFuture()
                        .addListener(result -> {
                            if (!result.isSuccess()) {
                                refuse("the TLS handshake failed: " + result.cause());
                            } else if (route.protocol == HttpProtocol.HTTP_2
                                    && !route.protocol
                                            .alpnName()
                                            .equals(tls.applicationProtocol())) {
                                refuse("the server does not support HTTP/2");
                            } else {
                                secured.trySuccess(channel);
                            }
                        });
        var _ =
                channel.connect(new InetSocketAddress(server.host(), server.port()))
                        .addListener(result -> {
                            if (!result.isSuccess()) {
                                refuse("no connection: " + result.cause());
                            }
                            connected.trySuccess(channel);
                        });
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

    /// A failure is never reported in a nested call, because Netty queues the listeners that a
    /// listener adds. So a reader may send the next request, which fails too.
    void send(OutgoingRequest request, ResponseReader reader) {
        var _ =
                secured.addListener(result -> {
                    if (!result.isSuccess()) {
                        reader.failed(result.cause());
                    } else if (!channel.isActive()) {
                        reader.failed(new IOException("the connection is closed"));
                    } else if (!reader.hasEnded()) {
                        write(request, reader);
                    }
                });
    }

    void cancel(ResponseReader reader) {
        var late = new IOException("the client has stopped waiting");
        try {
            channel.eventLoop()
                    .execute(() -> {
                        reader.failed(late);
                        abandon(reader);
                    });
        } catch (RejectedExecutionException _) {
            reader.failed(late);
        }
    }

    /// Passes on the header fields that both versions of HTTP have.
    void forEachField(OutgoingRequest request, BiConsumer<CharSequence, CharSequence> fields) {
        fields.accept(HttpHeaderNames.ACCEPT, request.accept());
        fields.accept(HttpHeaderNames.USER_AGENT, "leme-bench");
        route.endpoint.headers().forEach(fields);
        if (request.hasBody()) {
            fields.accept(HttpHeaderNames.CONTENT_TYPE, request.contentType());
            fields.accept(HttpHeaderNames.CONTENT_LENGTH, Integer.toString(request.body().length));
        }
    }

    /// The server has announced that it takes no further request.
    void goAway() {
        goingAway = true;
    }

    boolean isClosed() {
        return goingAway || !channel.isOpen();
    }

    void stopReading() {
        channel.pipeline().addFirst(new ReadBlocker());
        channel.config().setAutoRead(false);
    }

    /// Drops requests for more input, because decoders make them even without automatic reads.
    private static final class ReadBlocker extends ChannelOutboundHandlerAdapter {
        @Override
        public void read(ChannelHandlerContext context) {}
    }

    /// Closes below TLS and HTTP/2, because they would try to send their last messages first.
    void disconnect() {
        ChannelHandlerContext first = channel.pipeline().firstContext();
        if (first != null) {
            var _ = first.close();
        }
    }

    void close() {
        var _ = channel.close();
    }

    /// The last handler: closes the connection after an error, and reports its end.
    abstract static class LastHandler extends SimpleChannelInboundHandler<Object> {
        private @Nullable Throwable error;

        abstract void closed(IOException cause);

        @Override
        protected void channelRead0(ChannelHandlerContext context, Object message) {}

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            error = cause;
            var _ = context.close();
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            closed(new IOException("the connection was closed", error));
        }
    }
}
