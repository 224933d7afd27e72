package io.leme.testbed.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2EventAdapter;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2LocalFlowController;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.collection.IntObjectHashMap;
import io.netty.util.collection.IntObjectMap;
import java.io.IOException;
import java.util.List;

/// A connection of HTTP/2, with the windows of Go's client. It listens to frames, because a channel
/// for each stream would cost the driver more than the rest of a small request.
final class Http2Channel extends ApiChannel {
    private static final int STREAM_WINDOW_BYTES = 4 << 20;
    private static final int CONNECTION_WINDOW_BYTES = 1 << 30;
    private static final int MAX_HEADER_BYTES = 10 << 20;

    private final Channel socket;
    private final IntObjectMap<ResponseReader> readers = new IntObjectHashMap<>();
    private final Frames frames = new Frames();
    private final Http2ConnectionHandler codec =
            new Http2ConnectionHandlerBuilder()
                    .server(false)
                    .frameListener(frames)
                    .initialSettings(
                            new Http2Settings()
                                    .pushEnabled(false)
                                    .initialWindowSize(STREAM_WINDOW_BYTES)
                                    .maxHeaderListSize(MAX_HEADER_BYTES))
                    // Delays requests above the server's limit instead of failing them.
                    .encoderEnforceMaxConcurrentStreams(true)
                    // Watches would keep a closed connection open.
                    .gracefulShutdownTimeoutMillis(0)
                    .build();

    Http2Channel(Route route, Channel socket) {
        super(route, socket);
        this.socket = socket;
        codec.connection().addListener(frames);
    }

    @Override
    void addCodec(ChannelPipeline pipeline) {
        pipeline.addLast(
                codec,
                new LastHandler() {
                    @Override
                    void closed(IOException cause) {
                        List.copyOf(readers.keySet()).forEach(stream -> fail(stream, cause));
                    }
                });
    }

    @Override
    void write(OutgoingRequest request, ResponseReader reader) {
        ApiEndpoint server = route().endpoint();
        Http2Headers headers =
                new DefaultHttp2Headers()
                        .method(request.method().asciiName())
                        .scheme("https")
                        .authority(server.url().getRawAuthority())
                        .path(server.path(request.path()));
        forEachField(request, headers::set);
        int stream = codec.connection().local().incrementAndGetNextStreamId();
        readers.put(stream, reader);
        ChannelHandlerContext context = socket.pipeline().context(codec);
        ChannelPromise sent = context.newPromise();
        var _ =
                sent.addListener(result -> {
                    if (!result.isSuccess()) {
                        fail(stream, result.cause());
                    }
                });
        var _ = codec.encoder().writeHeaders(context, stream, headers, 0, !request.hasBody(), sent);
        if (request.hasBody()) {
            ByteBuf body = request.sentBody();
            var _ =
                    codec.encoder()
                            .writeData(
                                    context,
                                    stream,
                                    body,
                                    0,
                                    request.complete(),
                                    context.newPromise());
        }
        codec.flush(context);
    }

    @Override
    void abandon(ResponseReader reader) {
        for (int stream : List.copyOf(readers.keySet())) {
            if (readers.remove(stream, reader) && socket.isActive()) {
                ChannelHandlerContext context = socket.pipeline().context(codec);
                var _ =
                        codec.encoder()
                                .writeRstStream(
                                        context,
                                        stream,
                                        Http2Error.CANCEL.code(),
                                        context.newPromise());
                codec.flush(context);
            }
        }
    }

    private void fail(int stream, Throwable cause) {
        ResponseReader reader = readers.remove(stream);
        if (reader != null) {
            reader.failed(cause);
        }
    }

    private final class Frames extends Http2EventAdapter {
        /// Enlarges the window of the connection, which no initial setting does.
        @Override
        public void onSettingsRead(ChannelHandlerContext context, Http2Settings settings)
                throws Http2Exception {
            Http2LocalFlowController flow = codec.connection().local().flowController();
            Http2Stream connection = codec.connection().connectionStream();
            flow.incrementWindowSize(
                    connection, CONNECTION_WINDOW_BYTES - flow.initialWindowSize(connection));
        }

        /// Headers without a status are trailers. The decoder calls this form for all headers.
        @Override
        public void onHeadersRead(
                ChannelHandlerContext context,
                int stream,
                Http2Headers headers,
                int dependency,
                short weight,
                boolean exclusive,
                int padding,
                boolean last) {
            ResponseReader reader = readers.get(stream);
            if (reader != null && headers.status() != null) {
                reader.began(Integer.parseInt(headers.status().toString()));
            }
            onDataRead(context, stream, Unpooled.EMPTY_BUFFER, 0, last);
        }

        @Override
        public int onDataRead(
                ChannelHandlerContext context,
                int stream,
                ByteBuf data,
                int padding,
                boolean last) {
            int read = data.readableBytes() + padding;
            ResponseReader reader = last ? readers.remove(stream) : readers.get(stream);
            if (reader != null) {
                reader.read(data);
                if (last) {
                    reader.completed();
                }
            }
            return read;
        }

        @Override
        public void onRstStreamRead(ChannelHandlerContext context, int stream, long code) {
            fail(
                    stream,
                    new IOException("the server reset the stream: " + Http2Error.valueOf(code)));
        }

        @Override
        public void onGoAwayReceived(int lastStream, long code, ByteBuf why) {
            goAway();
        }

        @Override
        public void onStreamClosed(Http2Stream stream) {
            // Every stream is closed, and the stack trace of an exception is costly.
            if (readers.containsKey(stream.id())) {
                fail(stream.id(), new IOException("the connection was closed"));
            }
        }
    }
}
