package io.leme.store.ratis.transport;

import io.leme.common.http2.EmptyFlushFilter;
import io.leme.store.error.GrpcCode;
import io.leme.store.net.NettyPorts;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.DefaultHttp2LocalFlowController;
import io.netty.handler.codec.http2.DefaultHttp2RemoteFlowController;
import io.netty.handler.codec.http2.EmptyHttp2Headers;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2EventAdapter;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.handler.codec.http2.UniformStreamByteDistributor;
import io.netty.handler.ssl.SslHandler;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// One HTTP/2 connection, on either side: passes its frames to their [PeerStream]s.
///
/// A *retired* connection takes no new streams, and is closed after its last one. An *outdated* one
/// is retired only when its successor has been dialled, so that heartbeats don't wait for a
/// handshake.
///
/// Threads: the event loop.
final class PeerConnection extends Http2EventAdapter {
    /// The bytes that a stream may send ahead of its listener.
    private static final int WINDOW_BYTES = 8 << 20;

    /// With Netty's 64 KiB, a large entry would take a system call for every two frames.
    private static final WriteBufferWaterMark WRITE_BUFFER =
            new WriteBufferWaterMark(128 << 10, 256 << 10);

    private static final int MAX_STREAMS = 256;

    /// The last stream in a GOAWAY that only announces the end (RFC 9113, section 6.8).
    private static final int ALL_STREAMS = Integer.MAX_VALUE;

    private static final Object DRAIN_EVENT = new Object();

    private final PeerEventLoop loop;
    private final Http2Connection state;
    private final Http2Connection.PropertyKey streams;
    private final Http2ConnectionHandler http2;
    private final ChannelHandlerContext context;
    private final Liveness liveness;
    private final @Nullable StreamService service;
    private final PeerLimits.@Nullable Account account;
    private final CompletableFuture<PeerConnection> established = new CompletableFuture<>();
    private final CompletableFuture<Void> outdated = new CompletableFuture<>();
    private volatile boolean retired;
    private boolean flushing;
    private @Nullable Throwable failure;

    /// The side that has dialled. Adds its handlers to the channel, around those of TLS.
    static PeerConnection dialled(PeerEventLoop loop, Channel channel) {
        return new PeerConnection(loop, channel, null, null);
    }

    /// The side that serves. Adds its handlers likewise.
    static void serve(
            PeerEventLoop loop, Channel channel, StreamService service, PeerLimits limits) {
        var _ = new PeerConnection(loop, channel, service, limits);
    }

    private PeerConnection(
            PeerEventLoop loop,
            Channel channel,
            @Nullable StreamService service,
            @Nullable PeerLimits limits) {
        this.loop = loop;
        this.service = service;
        channel.config().setWriteBufferWaterMark(WRITE_BUFFER);
        state = newState(service != null);
        streams = state.newKey();
        http2 =
                new Http2ConnectionHandlerBuilder()
                        .connection(state)
                        .initialSettings(settings(service != null))
                        .gracefulShutdownTimeoutMillis(0)
                        .frameListener(this)
                        .build();
        http2.setCumulator(NettyPorts.COMPACTING_CUMULATOR);
        state.addListener(this);
        liveness = new Liveness(loop.pingInterval(), this::ping, this::onSilence, loop.ticker());
        channel.pipeline()
                .addFirst(liveness)
                .addLast(new EmptyFlushFilter(), http2, new ChannelEvents());
        context = channel.pipeline().context(http2);
        account = limits == null ? null : limits.open(channel);
    }

    private static Http2Settings settings(boolean serving) {
        Http2Settings settings =
                Http2Settings.defaultSettings()
                        .initialWindowSize(WINDOW_BYTES)
                        .maxConcurrentStreams(MAX_STREAMS);
        // A pushed stream would have no listener.
        return serving ? settings : settings.pushEnabled(false);
    }

    private static Http2Connection newState(boolean serving) {
        var state = new DefaultHttp2Connection(serving);
        // The window of the connection is refilled at once, so a paused stream holds up no other.
        state.local().flowController(new DefaultHttp2LocalFlowController(state, 0.5f, true));
        state.remote()
                .flowController(
                        new DefaultHttp2RemoteFlowController(
                                state, new UniformStreamByteDistributor(state)));
        return state;
    }

    /// Completes when the other side has spoken HTTP/2.
    CompletableFuture<PeerConnection> established() {
        return established;
    }

    /// Completes when either side wants another connection.
    CompletableFuture<Void> outdated() {
        return outdated;
    }

    /// Has the side that dialled replace the connection. May be called by any thread.
    static void drain(Channel channel) {
        channel.pipeline().fireUserEventTriggered(DRAIN_EVENT);
    }

    private void onDrain() {
        if (service == null) {
            outdated.complete(null);
            return;
        }
        long code = Http2Error.NO_ERROR.code();
        var _ =
                http2.goAway(
                        context, ALL_STREAMS, code, Unpooled.EMPTY_BUFFER, context.newPromise());
        flushSoon();
    }

    void open(PeerStream stream, Http2Headers request) {
        stream.origin().ifPresent(origin -> request.add(GrpcHeaders.ORIGIN, origin));
        stream.lineage().ifPresent(own -> request.add(GrpcHeaders.LINEAGE, own.toText()));
        int id = state.local().incrementAndGetNextStreamId();
        var _ = http2.encoder().writeHeaders(context, id, request, 0, false, context.newPromise());
        Http2Stream opened = state.stream(id);
        if (opened == null) {
            retire();
            stream.ended(new StreamException(GrpcCode.UNAVAILABLE, "no more streams"));
            return;
        }
        attach(stream, opened);
        flushSoon();
    }

    private void attach(PeerStream stream, Http2Stream opened) {
        opened.setProperty(streams, stream);
        stream.opened(new StreamOutput(this, context, http2.encoder(), opened));
    }

    void addRequestBytes(long bytes) {
        if (account != null) {
            account.addRequestBytes(bytes);
        }
    }

    void addReplyBytes(long bytes) {
        if (account != null) {
            account.addReplyBytes(bytes);
        }
    }

    /// Flushes after the tasks that wait now, so that their messages share a system call.
    void flushSoon() {
        if (!flushing) {
            flushing = true;
            var _ =
                    loop.execute(() -> {
                        flushing = false;
                        liveness.wrote();
                        http2.flush(context);
                    });
        }
    }

    private void ping() {
        if (established.isDone()) {
            var _ = http2.encoder().writePing(context, false, 0, context.newPromise());
            flushSoon();
        }
    }

    /// A handshake of TLS has a longer timeout of its own, because just after the start it takes
    /// seconds.
    private void onSilence() {
        SslHandler tls = context.pipeline().get(SslHandler.class);
        if (established.isDone()) {
            retire();
        } else if (tls == null || tls.handshakeFuture().isDone()) {
            liveness.abort();
        }
    }

    /// May be called by any thread.
    boolean isRetired() {
        return retired;
    }

    /// Retires the connection if what it has sent may be waiting for a retransmission.
    void retireIfUnanswered() {
        if (liveness.isUnanswered()) {
            retire();
        }
    }

    /// Only the side that has dialled can replace a connection.
    void retire() {
        if (service == null && established.isDone()) {
            retired = true;
            closeIfUnused();
        }
    }

    private void closeIfUnused() {
        if (retired && state.numActiveStreams() == 0) {
            var _ =
                    loop.execute(() -> {
                        var _ = context.channel().close();
                    });
        }
    }

    @Override
    public void onSettingsRead(ChannelHandlerContext ignored, Http2Settings settings)
            throws Http2Exception {
        if (!established.isDone()) {
            state.local()
                    .flowController()
                    .incrementWindowSize(state.connectionStream(), WINDOW_BYTES);
            established.complete(this);
        }
    }

    @Override
    public void onHeadersRead(
            ChannelHandlerContext ignored,
            int id,
            Http2Headers headers,
            int dependency,
            short weight,
            boolean exclusive,
            int padding,
            boolean last)
            throws Http2Exception {
        Http2Stream frames = state.stream(id);
        if (frames.getProperty(streams) == null) {
            if (service == null) {
                throw Http2Exception.connectionError(
                        Http2Error.PROTOCOL_ERROR, "the serving side has opened stream %d", id);
            }
            accept(service, frames, headers);
        }
        if (last) {
            lastFrame(frames, headers);
        }
    }

    private void accept(StreamService served, Http2Stream frames, Http2Headers request) {
        Objects.requireNonNull(account).used(false);
        var stream =
                new PeerStream(loop, GrpcHeaders.origin(request), GrpcHeaders.lineage(request));
        attach(stream, frames);
        try {
            String method = String.valueOf(request.path());
            stream.input().setListener(served.accept(method, GrpcHeaders.caller(request), stream));
        } catch (StreamException refused) {
            stream.failNow(refused);
        }
    }

    @Override
    public int onDataRead(
            ChannelHandlerContext ignored, int id, ByteBuf bytes, int padding, boolean last) {
        Http2Stream frames = state.stream(id);
        PeerStream stream = frames.getProperty(streams);
        int consumed = stream.received(bytes);
        if (account != null) {
            account.used(stream.counters().isPresent() && !stream.input().hasEnded());
        }
        if (last) {
            lastFrame(frames, EmptyHttp2Headers.INSTANCE);
        }
        return consumed + padding;
    }

    private void lastFrame(Http2Stream frames, Http2Headers trailers) {
        PeerStream stream = frames.getProperty(streams);
        if (service != null) {
            stream.input().end(null);
            return;
        }
        stream.ended(GrpcHeaders.failure(trailers).orElse(null));
        // The call is over, so a stream that this side has not completed would stay open for ever.
        stream.resetIfOpen();
    }

    @Override
    public void onStreamClosed(Http2Stream frames) {
        PeerStream stream = frames.getProperty(streams);
        if (stream != null) {
            stream.ended(
                    context.channel().isActive()
                            ? new StreamException(GrpcCode.CANCELLED, "the stream was reset")
                            : lost());
        }
        closeIfUnused();
    }

    @Override
    public void onGoAwayReceived(int lastId, long code, ByteBuf details) {
        if (lastId == ALL_STREAMS && code == Http2Error.NO_ERROR.code()) {
            outdated.complete(null);
        } else {
            retire();
        }
    }

    private StreamException lost() {
        Throwable cause = failure;
        return cause == null
                ? new StreamException(GrpcCode.UNAVAILABLE, "the connection was closed")
                : new StreamException(GrpcCode.UNAVAILABLE, cause);
    }

    private final class ChannelEvents extends ChannelInboundHandlerAdapter {
        @Override
        public void userEventTriggered(ChannelHandlerContext next, Object event) {
            if (DRAIN_EVENT.equals(event)) {
                onDrain();
            } else {
                next.fireUserEventTriggered(event);
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ignored, Throwable cause) {
            failure = Objects.requireNonNullElse(failure, cause);
            liveness.abort();
        }

        @Override
        public void channelInactive(ChannelHandlerContext ignored) {
            retired = true;
            established.completeExceptionally(lost());
        }
    }
}
