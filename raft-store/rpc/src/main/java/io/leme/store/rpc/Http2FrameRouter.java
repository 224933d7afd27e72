package io.leme.store.rpc;

import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.NettyServerBuilder;
import io.leme.common.http2.RequestJoiner;
import io.leme.common.http2.UnaryFastPath;
import io.leme.store.error.StoreError;
import io.leme.store.rpc.call.InboundMemory;
import io.leme.store.rpc.http.Http2RequestHandler;
import io.leme.store.rpc.http2.MessageAdmission;
import io.leme.store.rpc.http2.MessageStreamFactory;
import io.leme.store.rpc.http2.StreamAdmission;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;

/// Routes the frames of an HTTP/2 connection: requests that are not gRPC to [Http2RequestHandler],
/// the calls that [UnaryFastPath] accepts to that, and all others to gRPC, unchanged. Belongs to
/// the connection's event loop.
final class Http2FrameRouter extends Http2FrameListenerDecorator {
    private static final String GRPC = "application/grpc";

    private final GrpcHttp2ConnectionHandler handler;
    private final Http2RequestHandler requests;
    private final MessageStreamFactory streams;
    private final UnaryFastPath unary;
    private final MessageAdmission admission;
    private final RequestJoiner joiner;
    private final StreamAdmission openStreams;

    /// @param streams is notified before and after gRPC starts a call
    Http2FrameRouter(
            GrpcHttp2ConnectionHandler handler,
            Http2RequestHandler requests,
            MessageStreamFactory streams,
            UnaryFastPath unary,
            InboundMemory memory,
            StreamAdmission openStreams) {
        super(handler.decoder().frameListener());
        this.handler = handler;
        this.requests = requests;
        this.streams = streams;
        this.unary = unary;
        this.admission = new MessageAdmission(handler, new AdmittedFrames(listener), memory);
        // The fast path does not check gRPC's limit of a message itself.
        this.joiner =
                new RequestJoiner(
                        handler.connection(),
                        Math.min(
                                NettyServerBuilder.DEFAULT_FLOW_CONTROL_WINDOW,
                                memory.maxMessageBytes()));
        this.openStreams = openStreams;
    }

    /// Takes the place of gRPC as the listener of the connection.
    void install() {
        handler.decoder().frameListener(this);
        handler.connection()
                .addListener(
                        new Http2ConnectionAdapter() {
                            @Override
                            public void onStreamClosed(Http2Stream stream) {
                                unary.closed(stream);
                                admission.closed(stream);
                                joiner.closed(stream);
                                openStreams.closed(stream);
                                var _ = requests.cancel(stream.id());
                            }
                        });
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
        if (endOfStream && hasBegun(stream)) {
            // Trailers, which only say that the request ends.
            var _ = onDataRead(context, stream, Unpooled.EMPTY_BUFFER, 0, true);
            return;
        }

        StoreError refusal = openStreams.admit(stream, headers);
        if (refusal != null) {
            refuse(context, stream, headers, refusal);
        } else if (!isGrpc(headers)) {
            requests.start(context, stream, headers, endOfStream);
        } else if (endOfStream || !unary.tryAccept(context, stream, headers)) {
            startInGrpc(context, stream, headers, endOfStream);
        }
    }

    private void refuse(
            ChannelHandlerContext context, int stream, Http2Headers headers, StoreError error) {
        if (isGrpc(headers)) {
            admission.refuse(context, handler.connection().stream(stream), error);
        } else {
            requests.refuse(context, stream, headers, error);
        }
    }

    private void startInGrpc(
            ChannelHandlerContext context, int stream, Http2Headers headers, boolean endOfStream)
            throws Http2Exception {
        streams.callStarting(context, stream);
        super.onHeadersRead(
                context,
                stream,
                headers,
                Http2CodecUtil.CONNECTION_STREAM_ID,
                Http2CodecUtil.DEFAULT_PRIORITY_WEIGHT,
                false,
                0,
                endOfStream);
        streams.callStarted();
    }

    @Override
    public int onDataRead(
            ChannelHandlerContext context,
            int stream,
            ByteBuf data,
            int padding,
            boolean endOfStream)
            throws Http2Exception {
        int bytes = data.readableBytes();
        if (!joiner.holdsFrames(stream) && unary.tryStart(stream, data, endOfStream)) {
            return bytes + padding;
        }
        return requests.receive(stream, data, endOfStream)
                ? bytes + padding
                : admission.receive(context, stream, data, padding, endOfStream);
    }

    @Override
    public void onRstStreamRead(ChannelHandlerContext context, int stream, long errorCode)
            throws Http2Exception {
        if (!requests.cancel(stream)) {
            super.onRstStreamRead(context, stream, errorCode);
        }
    }

    @Override
    public void onPingRead(ChannelHandlerContext context, long payload) throws Http2Exception {

        unary.frames().pings().received(context, payload);
        super.onPingRead(context, payload);
    }

    /// Whether the request had begun before the headers that end it. If they are the whole request,
    /// they close the client's side at once.
    private boolean hasBegun(int stream) {
        return handler.connection().stream(stream).state().remoteSideOpen();
    }

    private static boolean isGrpc(Http2Headers headers) {
        CharSequence type = headers.get(HttpHeaderNames.CONTENT_TYPE);
        return type != null && type.toString().startsWith(GRPC);
    }

    /// Takes the frames of gRPC calls for which there is memory.
    private final class AdmittedFrames extends Http2FrameListenerDecorator {
        AdmittedFrames(Http2FrameListener grpc) {
            super(grpc);
        }

        /// Frames that are held count as consumed only with the last one, because gRPC consumes by
        /// itself what it is given.
        @Override
        public int onDataRead(
                ChannelHandlerContext context,
                int stream,
                ByteBuf data,
                int padding,
                boolean endOfStream)
                throws Http2Exception {
            if (!unary.isWaiting(stream)) {
                return super.onDataRead(context, stream, data, padding, endOfStream);
            }
            // Padding takes a part of the window, so the rest of the request might not fit.
            ByteBuf request = joiner.add(context.alloc(), stream, data, endOfStream || padding > 0);
            if (request == null) {
                return 0;
            }
            try {
                int bytes = request.readableBytes();
                if (unary.tryStart(stream, request, endOfStream)) {
                    return bytes + padding;
                }
                startInGrpc(context, stream, unary.takeHeaders(stream), false);
                return super.onDataRead(context, stream, request, padding, endOfStream);
            } finally {
                request.release();
            }
        }
    }
}
