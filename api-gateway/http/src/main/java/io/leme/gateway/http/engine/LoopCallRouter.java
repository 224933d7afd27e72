package io.leme.gateway.http.engine;

import com.linecorp.armeria.internal.common.AbstractHttp2ConnectionHandler;
import io.leme.common.http2.FrameCoalescer;
import io.leme.common.http2.RequestJoiner;
import io.leme.common.http2.UnaryFastPath;
import io.leme.gateway.http.CallHead;
import io.leme.gateway.http.HttpField;
import io.leme.gateway.http.LoopCalls;
import io.leme.machinery.memory.RequestPool;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Routes the frames of an HTTP/2 connection: the calls that [LoopCalls] accepts to those, and all
/// else to Armeria, unchanged. The frames of such a call count as unread until its stream closes,
/// so Armeria can still take it as if it had just arrived.
///
/// Threads: the event loop of one connection.
final class LoopCallRouter extends Http2FrameListenerDecorator {
    /// They change with each call, and nothing reads them to decide about access.
    private static final Set<String> VARYING =
            Set.of(
                    "grpc-timeout",
                    "grpc-previous-rpc-attempts",
                    "grpc-trace-bin",
                    "content-length",
                    "traceparent",
                    "tracestate",
                    "x-request-id");

    private final ChannelHandlerContext connection;
    private final AbstractHttp2ConnectionHandler armeria;
    private final StreamControl streams;
    private final Port port;
    private final FrameCoalescer frames = new FrameCoalescer();
    private final UnaryFastPath unary;
    private final RequestJoiner joiner;
    private final List<X509Certificate> certificates;

    /// What the connections of a port share.
    record Port(
            Supplier<LoopCalls> calls,
            RequestDrain drain,
            RequestPool memory,
            int maxStreams,
            LongSupplier nanoTime) {}

    /// @param connection the context of Armeria's handler
    LoopCallRouter(ChannelHandlerContext connection, StreamControl streams, Port port) {
        var handler = (AbstractHttp2ConnectionHandler) connection.handler();
        super(handler.decoder().frameListener());
        this.connection = connection;
        this.armeria = handler;
        this.streams = streams;
        this.port = port;
        this.unary = new UnaryFastPath(handler, frames, this::open);
        this.joiner = new RequestJoiner(handler.connection(), ArmeriaServer.WINDOW_BYTES);
        this.certificates = TlsTermination.clientCertificates(connection.channel());
    }

    void install() {
        connection.flush().pipeline().addBefore(connection.name(), null, frames);
        armeria.decoder().frameListener(this);
        armeria.connection()
                .addListener(
                        new Http2ConnectionAdapter() {
                            @Override
                            public void onStreamClosed(Http2Stream stream) {
                                unary.closed(stream);
                                joiner.closed(stream);
                            }
                        });
    }

    private UnaryFastPath.@Nullable Call open(
            UnaryFastPath path, Http2Stream stream, Http2Headers headers) {
        LoopCalls.Work work =
                port.calls().get().open(String.valueOf(headers.path()), () -> head(headers));
        return work == null ? null : new LoopCall(this, stream, headers, work);
    }

    private CallHead head(Http2Headers headers) {
        List<HttpField> fields = new ArrayList<>();
        for (Map.Entry<CharSequence, CharSequence> field : headers) {
            String name = field.getKey().toString();
            if (!name.startsWith(":") && !VARYING.contains(name)) {
                fields.add(new HttpField(name, field.getValue().toString()));
            }
        }
        return new CallHead(fields, certificates);
    }

    /// Netty calls this overload for all headers, also for those without a priority.
    @Override
    public void onHeadersRead(
            ChannelHandlerContext context,
            int stream,
            Http2Headers headers,
            int dependency,
            short weight,
            boolean exclusive,
            int padding,
            boolean endOfStream)
            throws Http2Exception {
        if (unary.isWaiting(stream)) {
            // Trailers, which only say that the request ends.
            consume(stream, onDataRead(context, stream, Unpooled.EMPTY_BUFFER, 0, true));
        } else if (!endOfStream && unary.tryAccept(context, stream, headers)) {
            armeria.keepAliveHandler().onReadOrWrite();
        } else {
            listener.onHeadersRead(
                    context, stream, headers, dependency, weight, exclusive, padding, endOfStream);
        }
    }

    @Override
    public int onDataRead(
            ChannelHandlerContext context,
            int stream,
            ByteBuf data,
            int padding,
            boolean endOfStream)
            throws Http2Exception {
        if (!unary.isWaiting(stream)) {
            return listener.onDataRead(context, stream, data, padding, endOfStream);
        }
        // The rest of a request might not fit beside padding, or beside many other beginnings: the
        // connection's window is renewed only when half of it has been read.
        boolean crowded =
                joiner.incomplete() >= port.maxStreams() / 4 && !joiner.holdsFrames(stream);
        ByteBuf request =
                joiner.add(context.alloc(), stream, data, endOfStream || padding > 0 || crowded);
        if (request == null) {
            return 0;
        }
        try {
            return padding
                    + (unary.tryStart(stream, request, endOfStream)
                            ? 0
                            : toArmeria(stream, request, endOfStream));
        } finally {
            request.release();
        }
    }

    @Override
    public void onRstStreamRead(ChannelHandlerContext context, int stream, long errorCode)
            throws Http2Exception {
        if (!unary.isWaiting(stream)) {
            listener.onRstStreamRead(context, stream, errorCode);
        }
    }

    @Override
    public void onPingRead(ChannelHandlerContext context, long payload) throws Http2Exception {
        frames.pings().received(context, payload);
        listener.onPingRead(context, payload);
    }

    /// Gives Armeria a call that has been started here.
    void passOn(Http2Stream stream, byte[] request) {
        try {
            consume(stream.id(), toArmeria(stream.id(), Unpooled.wrappedBuffer(request), true));
        } catch (Http2Exception failure) {
            armeria.onError(connection, false, failure);
        }
        // Armeria flushes nothing while it reads.
        connection.fireChannelReadComplete().flush();
    }

    /// @return the bytes that Armeria has consumed
    private int toArmeria(int stream, ByteBuf request, boolean endOfStream) throws Http2Exception {
        Http2Headers headers = unary.takeHeaders(stream);
        // Uses the overload with a priority, because StreamControl sees only that one.
        listener.onHeadersRead(
                connection,
                stream,
                headers,
                0,
                Http2CodecUtil.DEFAULT_PRIORITY_WEIGHT,
                false,
                0,
                false);
        return listener.onDataRead(connection, stream, request, 0, endOfStream);
    }

    private void consume(int stream, int bytes) throws Http2Exception {
        boolean _ =
                armeria.decoder()
                        .flowController()
                        .consumeBytes(armeria.connection().stream(stream), bytes);
    }

    /// Ends the call of a stalled client.
    void cutOff(Http2Stream stream) {
        streams.handle(stream.id()).cutOff();
    }

    UnaryFastPath unary() {
        return unary;
    }

    Port port() {
        return port;
    }
}
