package io.leme.store.rpc.http;

import com.google.protobuf.ByteString;
import io.leme.store.error.StoreError;
import io.leme.store.rpc.call.InboundMemory;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Headers;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/// Handles the requests of an HTTP/2 connection that are not gRPC. Belongs to the connection's
/// event loop.
public final class Http2RequestHandler {
    private final Http2ConnectionHandler handler;
    private final HttpEndpoints endpoints;
    private final InboundMemory memory;

    /// The requests that have no complete response yet, by stream.
    private final Map<Integer, Pending> pendingRequests = new HashMap<>();

    public Http2RequestHandler(
            Http2ConnectionHandler handler, HttpEndpoints endpoints, InboundMemory memory) {
        this.handler = handler;
        this.endpoints = endpoints;
        this.memory = memory;
    }

    public void start(
            ChannelHandlerContext context, int stream, Http2Headers headers, boolean endOfStream) {
        Runnable evict = () -> refuse(context, stream, JsonResponses.tooManyRequests());
        Pending pending = new Pending(headers, memory.begin(context.executor(), evict));
        pendingRequests.put(stream, pending);
        if (endOfStream) {
            handle(context, stream, pending);
        }
    }

    /// Responds to the headers of a request with an error.
    public void refuse(
            ChannelHandlerContext context, int stream, Http2Headers headers, StoreError error) {
        start(context, stream, headers, false);
        refuse(context, stream, JsonResponses.error(error));
    }

    /// Takes a part of a request's body. Returns false if the stream has no request of this
    /// handler.
    public boolean receive(
            ChannelHandlerContext context, int stream, ByteBuf data, boolean endOfStream) {
        Pending pending = pendingRequests.get(stream);
        if (pending == null) {
            return false;
        }
        int bytes = data.readableBytes();
        if (pending.body.size() + bytes > memory.maxJsonBytes()) {
            refuse(context, stream, HttpEndpoints.TOO_LARGE);
        } else if (!pending.upload.tryGrow(bytes)) {
            refuse(context, stream, JsonResponses.tooManyRequests());
        } else {
            pending.upload.received(bytes);
            pending.body = pending.body.concat(ByteString.copyFrom(data.nioBuffer()));
            if (endOfStream) {
                handle(context, stream, pending);
            }
        }
        return true;
    }

    /// Cancels the request of a stream that has ended, or that the client has reset. Returns false
    /// if the stream has no request of this handler.
    public boolean cancel(int stream) {
        Pending cancelled = pendingRequests.remove(stream);
        if (cancelled == null) {
            return false;
        }
        cancelled.upload.close();
        cancelled.cancel.run();
        return true;
    }

    private void handle(ChannelHandlerContext context, int stream, Pending pending) {
        ReceivedRequest request = pending.toRequest(context.pipeline());
        pending.upload.complete();
        pending.body = ByteString.EMPTY;
        var result = endpoints.handle(request);
        pending.cancel = () -> result.cancel(true);
        var _ =
                result.exceptionally(HttpEndpoints::internalError)
                        .thenAccept(reply ->
                                context.executor()
                                        .execute(() -> respond(context, stream, pending, reply)));
    }

    private void respond(
            ChannelHandlerContext context, int stream, Pending pending, HttpReply reply) {
        if (pendingRequests.get(stream) != pending) {
            // The client has cancelled the request in the meantime.
            return;
        }
        pending.upload.close();
        switch (reply) {
            case TextReply text -> {
                pendingRequests.remove(stream);
                var _ = write(context, stream, pending, text);
            }
            case HttpReply.Stream lines ->
                    pending.cancel = lines.start(new DataFrames(context, stream, pending));
            case WebSocketUpgrade _ ->
                    throw new IllegalStateException("HTTP/2 has no Upgrade header");
        }
    }

    /// Responds to a request that is still being received. The reset tells the client not to send
    /// the rest.
    private void refuse(ChannelHandlerContext context, int stream, TextReply reply) {
        Pending pending = pendingRequests.get(stream);
        if (pending != null) {
            var _ = cancel(stream);
            var _ = write(context, stream, pending, reply).addListener(_ -> reset(context, stream));
        }
    }

    private void reset(ChannelHandlerContext context, int stream) {
        if (handler.connection().stream(stream) == null) {
            return;
        }
        var _ =
                handler.encoder()
                        .writeRstStream(
                                context, stream, Http2Error.NO_ERROR.code(), context.newPromise());
        handler.flush(context);
    }

    private ChannelFuture write(
            ChannelHandlerContext context, int stream, Pending pending, TextReply reply) {
        if (handler.connection().stream(stream) == null) {
            return context.newFailedFuture(new ClosedChannelException());
        }
        byte[] body = reply.body().getBytes(StandardCharsets.UTF_8);
        boolean withBody = pending.wantsBody();
        Http2Headers headers =
                head(pending, reply.status(), reply.contentType())
                        .setInt(HttpHeaderNames.CONTENT_LENGTH, body.length);
        ChannelFuture written =
                handler.encoder()
                        .writeHeaders(context, stream, headers, 0, !withBody, context.newPromise());
        if (withBody) {
            written =
                    handler.encoder()
                            .writeData(
                                    context,
                                    stream,
                                    context.alloc().directBuffer(body.length).writeBytes(body),
                                    0,
                                    true,
                                    context.newPromise());
        }
        // Flushes through the handler, whose flow control keeps the data until then.
        handler.flush(context);
        return written;
    }

    private Http2Headers head(Pending request, HttpResponseStatus status, String contentType) {
        Http2Headers headers =
                new DefaultHttp2Headers()
                        .status(status.codeAsText())
                        .set(HttpHeaderNames.CONTENT_TYPE, contentType);
        endpoints.corsHeaders(request.headers.get(HttpHeaderNames.ORIGIN)).forEach(headers::set);
        return headers;
    }

    /// A request that is being received, and then its response that is being sent.
    private static final class Pending {
        private final Http2Headers headers;
        private final InboundMemory.Upload upload;
        private ByteString body = ByteString.EMPTY;
        private Runnable cancel = () -> {};

        Pending(Http2Headers headers, InboundMemory.Upload upload) {
            this.upload = upload;
            this.headers = headers;
        }

        boolean wantsBody() {
            return !HttpMethod.HEAD.asciiName().contentEquals(headers.method());
        }

        /// With the headers that the endpoints read.
        ReceivedRequest toRequest(ChannelPipeline connection) {
            HttpHeaders selected =
                    DefaultHttpHeadersFactory.headersFactory().withValidation(false).newHeaders();
            if (headers.authority() != null) {
                selected.set(HttpHeaderNames.HOST, headers.authority());
            }
            selected.set(
                    HttpHeaderNames.AUTHORIZATION, headers.getAll(HttpHeaderNames.AUTHORIZATION));
            return ReceivedRequest.of(
                    connection, text(headers.method()), text(headers.path()), selected, body);
        }

        private static String text(CharSequence value) {
            return value == null ? "" : value.toString();
        }
    }

    /// A body in DATA frames.
    private final class DataFrames implements HttpReply.Sink {
        private final ChannelHandlerContext context;
        private final int stream;
        private final Pending request;

        DataFrames(ChannelHandlerContext context, int stream, Pending request) {
            this.request = request;
            this.context = context;
            this.stream = stream;
        }

        @Override
        public void begin(HttpResponseStatus status) {
            context.executor().execute(() -> writeHead(status));
        }

        private void writeHead(HttpResponseStatus status) {
            if (handler.connection().stream(stream) != null) {
                Http2Headers headers = head(request, status, "application/json");
                var _ =
                        handler.encoder()
                                .writeHeaders(
                                        context, stream, headers, 0, false, context.newPromise());
            }
        }

        @Override
        public void write(String line, Runnable written) {
            String piece = line + "\n";
            context.executor()
                    .execute(() ->
                            writeFrame(piece, false)
                                    .addListener(done -> {
                                        if (done.isSuccess()) {
                                            written.run();
                                        }
                                    }));
        }

        @Override
        public void end() {
            context.executor()
                    .execute(() -> {
                        pendingRequests.remove(stream);
                        var _ = writeFrame("", true);
                    });
        }

        private ChannelFuture writeFrame(String piece, boolean endOfStream) {
            if (handler.connection().stream(stream) == null) {
                return context.newFailedFuture(new ClosedChannelException());
            }
            ChannelFuture written =
                    handler.encoder()
                            .writeData(
                                    context,
                                    stream,
                                    Unpooled.copiedBuffer(piece, StandardCharsets.UTF_8),
                                    0,
                                    endOfStream,
                                    context.newPromise());
            handler.flush(context);
            return written;
        }
    }
}
