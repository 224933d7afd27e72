package io.leme.gateway.outbound;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http2.DefaultHttp2PingFrame;
import io.netty.handler.codec.http2.DefaultHttp2WindowUpdateFrame;
import io.netty.handler.codec.http2.Http2Frame;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2GoAwayFrame;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2PingFrame;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2SettingsFrame;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.ReferenceCountUtil;
import java.io.EOFException;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A connection with room for one request of HTTP/1.1, or for as many of HTTP/2 as the server
/// allows. It closes itself when it is idle for long, or a ping gets no answer.
///
/// Threads: that of the channel; any may start, reserve and retire it.
final class PooledConnection extends ChannelInboundHandlerAdapter {
    private static final String NAME = "connection";
    private static final int MAX_IDLE_SECONDS = 90;
    private static final int MAX_HEADER_BYTES = 1 << 20;
    private static final int MAX_STREAMS = 1000;
    private static final int STREAM_WINDOW_BYTES = 512 << 10;

    /// Far more than all streams can take, so that stalled readers don't stop the others.
    private static final int CONNECTION_WINDOW_BYTES = 1 << 30;

    private final Channel channel;
    private final ConnectionRoute route;
    private final Http2Options options;
    private final Runnable onIdle;
    private final CompletableFuture<PooledConnection> ready = new CompletableFuture<>();
    private volatile boolean http2;
    private @Nullable IOException failure;
    private @Nullable Future<?> idleTimeout;
    private @Nullable Future<?> pingTimeout;

    // Guarded by this.
    private int requests = 1;
    private long capacity = 1;
    private boolean retired;

    /// Becomes the last handler of the channel, reserved for one request.
    PooledConnection(
            Channel channel, ConnectionRoute route, Http2Options options, Runnable onIdle) {
        this.channel = channel;
        this.route = route;
        this.options = options;
        this.onIdle = onIdle;
        channel.pipeline().addLast(NAME, this);
    }

    /// Agrees on a protocol with the server.
    Future<PooledConnection> start(Optional<SslHandler> tls) {
        channel.eventLoop()
                .execute(() -> {
                    if (channel.isActive()) {
                        tls.ifPresentOrElse(this::shakeHands, () -> speak(false));
                    }
                });
        return ready;
    }

    private void shakeHands(SslHandler tls) {
        var _ =
                tls.handshakeFuture()
                        .addListener(handshake -> {
                            if (handshake.isSuccess()) {
                                speak("h2".equals(tls.engine().getApplicationProtocol()));
                            } else {
                                fail(handshake.cause());
                            }
                        });
        add(tls);
    }

    /// HTTP/2 is ready with the settings of the server, which say how many streams it takes.
    void speak(boolean multiplexed) {
        http2 = multiplexed;
        if (!multiplexed) {
            add(
                    new HttpClientCodec(
                            new HttpDecoderConfig().setMaxHeaderSize(MAX_HEADER_BYTES),
                            false,
                            false));
            ready.complete(this);
            return;
        }
        Http2Settings settings =
                new Http2Settings()
                        .pushEnabled(false)
                        .initialWindowSize(STREAM_WINDOW_BYTES)
                        .maxHeaderListSize(MAX_HEADER_BYTES);
        add(new IdleStateHandler(options.readIdleSeconds(), 0, 0));
        add(
                Http2FrameCodecBuilder.forClient()
                        .initialSettings(settings)
                        .gracefulShutdownTimeoutMillis(0)
                        .build());
        add(new Http2MultiplexHandler(new ChannelInboundHandlerAdapter()));
        var _ = channel.writeAndFlush(new DefaultHttp2WindowUpdateFrame(CONNECTION_WINDOW_BYTES));
    }

    /// Puts a handler directly before this one.
    void add(ChannelHandler handler) {
        channel.pipeline().addBefore(NAME, null, handler);
    }

    Channel channel() {
        return channel;
    }

    ConnectionRoute route() {
        return route;
    }

    boolean isHttp2() {
        return http2;
    }

    /// Why the connection has ended, unless the server just closed it.
    Optional<IOException> failure() {
        return Optional.ofNullable(failure);
    }

    /// Takes room for a request, if there is any.
    synchronized boolean reserve() {
        if (retired || requests >= capacity || !channel.isActive()) {
            return false;
        }
        requests++;
        return true;
    }

    synchronized boolean isIdle() {
        return requests == 0 && !retired;
    }

    /// Gives the room of a request back.
    void release() {
        synchronized (this) {
            requests--;
        }
        closeIfDrained();
        if (isIdle() && channel.isActive()) {
            cancel(idleTimeout);
            idleTimeout =
                    channel.eventLoop()
                            .schedule(this::retireIfIdle, MAX_IDLE_SECONDS, TimeUnit.SECONDS);
            onIdle.run();
        }
    }

    /// Takes no more requests, and closes after the last.
    void retire() {
        synchronized (this) {
            retired = true;
        }
        closeIfDrained();
    }

    private void retireIfIdle() {
        if (isIdle()) {
            retire();
        }
    }

    private synchronized void closeIfDrained() {
        if (retired && requests == 0) {
            closeLater(channel);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        switch (message) {
            case Http2SettingsFrame frame -> accept(frame.settings());
            case Http2GoAwayFrame _ -> retire();
            case Http2PingFrame ping when ping.ack() -> cancel(pingTimeout);
            case Http2Frame _ -> {}
            default -> fail(new IOException("a response without a request"));
        }
        ReferenceCountUtil.release(message);
    }

    private synchronized void accept(Http2Settings settings) {
        long previous = ready.isDone() ? capacity : MAX_STREAMS;
        capacity =
                Math.min(
                        MAX_STREAMS,
                        Objects.requireNonNullElse(settings.maxConcurrentStreams(), previous));
        ready.complete(this);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof IdleStateEvent && (pingTimeout == null || pingTimeout.isDone())) {
            pingTimeout =
                    channel.eventLoop()
                            .schedule(
                                    () ->
                                            fail(
                                                    new LostConnectionException(
                                                            "http2: client connection lost")),
                                    options.pingTimeoutSeconds(),
                                    TimeUnit.SECONDS);
            var _ = channel.writeAndFlush(new DefaultHttp2PingFrame(0));
        } else if (event instanceof SslCloseCompletionEvent) {
            retire();
            closeLater(channel);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        fail(cause);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        ready.completeExceptionally(new EOFException("EOF"));
        cancel(idleTimeout);
        cancel(pingTimeout);
    }

    private void fail(Throwable cause) {
        if (failure == null) {
            failure = OutboundErrors.of(cause);
        }
        ready.completeExceptionally(failure);
        retire();
        var _ = channel.close();
    }

    /// Closes a connection or a stream after what its thread is doing or has been told to do.
    static void closeLater(Channel channel) {
        Runnable close =
                () -> {
                    var _ = channel.close();
                };
        channel.eventLoop().execute(close);
    }

    private static void cancel(@Nullable Future<?> timeout) {
        if (timeout != null) {
            timeout.cancel(false);
        }
    }
}
