package io.leme.testbed.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpHeaderNames;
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
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Sends requests as streams of one HTTP/2 connection, with the windows of Go's client.
///
/// A request fails when its stream is closed before the response is complete, whatever the reason.
final class Http2Sender extends Http2EventAdapter implements RequestSender {
    private static final int STREAM_WINDOW_BYTES = 4 << 20;
    private static final int CONNECTION_WINDOW_BYTES = 1 << 30;
    private static final int MAX_HEADER_BYTES = 10 << 20;

    private final ApiEndpoint endpoint;
    private final Map<String, String> moreHeaders;
    private final Http2ConnectionHandler codec;
    private final IntObjectMap<Exchange> exchanges = new IntObjectHashMap<>();
    private @Nullable ChannelHandlerContext context;
    private @Nullable Throwable connectionError;

    private static final class Exchange {
        private final ResponseHandler handler;
        private int status;

        Exchange(ResponseHandler handler) {
            this.handler = handler;
        }
    }

    Http2Sender(ApiEndpoint endpoint, Map<String, String> moreHeaders) {
        this.endpoint = endpoint;
        this.moreHeaders = moreHeaders;
        this.codec =
                new Http2ConnectionHandlerBuilder()
                        .server(false)
                        .frameListener(this)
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
        codec.connection().addListener(this);
    }

    @Override
    public void addTo(ChannelPipeline pipeline) {
        pipeline.addLast(codec, new ErrorHandler());
        context = pipeline.context(codec);
    }

    @Override
    public void send(OutgoingRequest request, ResponseHandler handler) {
        ChannelHandlerContext added = context;
        if (added == null) {
            handler.failed(new IOException("there is no connection yet"));
            return;
        }
        int stream = codec.connection().local().incrementAndGetNextStreamId();
        exchanges.put(stream, new Exchange(handler));
        ChannelPromise sent = added.newPromise();
        var _ =
                sent.addListener(result -> {
                    if (!result.isSuccess()) {
                        fail(stream, result.cause());
                    }
                });
        var _ =
                codec.encoder()
                        .writeHeaders(added, stream, headers(request), 0, !request.hasBody(), sent);
        if (request.hasBody()) {
            var _ =
                    codec.encoder()
                            .writeData(
                                    added,
                                    stream,
                                    request.sentBody(),
                                    0,
                                    request.complete(),
                                    added.newPromise());
        }
        codec.flush(added);
    }

    private Http2Headers headers(OutgoingRequest request) {
        Http2Headers headers =
                new DefaultHttp2Headers()
                        .method(request.method().asciiName())
                        .scheme("https")
                        .authority(endpoint.url().getRawAuthority())
                        .path(endpoint.path(request.path()))
                        .set(HttpHeaderNames.ACCEPT, request.accept())
                        .set(HttpHeaderNames.USER_AGENT, OutgoingRequest.USER_AGENT);
        moreHeaders.forEach(headers::set);
        if (request.hasBody()) {
            headers.set(HttpHeaderNames.CONTENT_TYPE, request.contentType())
                    .setInt(HttpHeaderNames.CONTENT_LENGTH, request.body().length);
        }
        return headers;
    }

    /// Enlarges the window of the connection, which no initial setting does.
    @Override
    public void onSettingsRead(ChannelHandlerContext reader, Http2Settings settings)
            throws Http2Exception {
        Http2LocalFlowController flow = codec.connection().local().flowController();
        Http2Stream connection = codec.connection().connectionStream();
        int missing = CONNECTION_WINDOW_BYTES - flow.initialWindowSize(connection);
        if (missing > 0) {
            flow.incrementWindowSize(connection, missing);
        }
    }

    @Override
    public void onHeadersRead(
            ChannelHandlerContext reader,
            int stream,
            Http2Headers headers,
            int dependency,
            short weight,
            boolean exclusive,
            int padding,
            boolean last) {
        onHeadersRead(reader, stream, headers, padding, last);
    }

    /// Headers without a status are trailers.
    @Override
    public void onHeadersRead(
            ChannelHandlerContext reader,
            int stream,
            Http2Headers headers,
            int padding,
            boolean last) {
        Exchange exchange = exchanges.get(stream);
        if (exchange != null && headers.status() != null) {
            exchange.status = Integer.parseInt(headers.status().toString());
        }
        endIf(last, stream);
    }

    @Override
    public int onDataRead(
            ChannelHandlerContext reader, int stream, ByteBuf data, int padding, boolean last) {
        int read = data.readableBytes() + padding;
        Exchange exchange = exchanges.get(stream);
        if (exchange != null && data.isReadable()) {
            exchange.handler.part(data);
        }
        endIf(last, stream);
        return read;
    }

    private void endIf(boolean last, int stream) {
        Exchange ended = last ? exchanges.remove(stream) : null;
        if (ended != null) {
            ended.handler.ended(ended.status);
        }
    }

    @Override
    public void onRstStreamRead(ChannelHandlerContext reader, int stream, long code) {
        fail(stream, new IOException("the server reset the stream: " + Http2Error.valueOf(code)));
    }

    @Override
    public void onStreamClosed(Http2Stream stream) {
        // Every stream is closed, and the stack trace of an exception is costly.
        if (exchanges.containsKey(stream.id())) {
            fail(stream.id(), new IOException("the connection was closed", connectionError));
        }
    }

    private void fail(int stream, Throwable cause) {
        Exchange failed = exchanges.remove(stream);
        if (failed != null) {
            failed.handler.failed(cause);
        }
    }

    /// Closes the connection after an error that belongs to no stream.
    private final class ErrorHandler extends ChannelInboundHandlerAdapter {
        @Override
        public void exceptionCaught(ChannelHandlerContext last, Throwable cause) {
            connectionError = cause;
            var _ = last.close();
        }
    }
}
