package io.leme.store.rpc.http;

import com.google.protobuf.ByteString;
import io.leme.store.rpc.call.CommonName;
import io.leme.store.rpc.call.InboundMemory;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpHeaderNames;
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
import java.util.Optional;

/// Handles the requests of an HTTP/2 connection that are not gRPC. Belongs to the connection's
/// event loop.
public final class Http2RequestHandler {
    private static final int MAX_BODY_BYTES = 4 << 20;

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

    /// Takes a part of a request's body. Returns false if the stream has no request of this
    /// handler.
    public boolean receive(
            ChannelHandlerContext context, int stream, ByteBuf data, boolean endOfStream) {
        Pending pending = pendingRequests.get(stream);
        if (pending == null) {
            return false;
        }
        int bytes = data.readableBytes();
        if (pending.body.size() + bytes > MAX_BODY_BYTES) {
            refuse(
                    context,
                    stream,
                    TextReply.text(HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE, "too large\n"));
        } else if (!pending.upload.tryGrow(bytes)) {
            refuse(context, stream, JsonResponses.tooManyRequests());
        } else {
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
        ReceivedRequest request = pending.toRequest(CommonName.of(context.pipeline()));
        pending.upload.complete();
        pending.body = ByteString.EMPTY;
        var result = endpoints.handle(request);
        pending.cancel = () -> result.cancel(true);
        var _ =
                result.thenAccept(reply ->
                        context.executor().execute(() -> respond(context, stream, pending, reply)));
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
                var _ = write(context, stream, text, pending.wantsBody());
            }
            case HttpReply.Stream pieces -> {
                Http2Headers headers =
                        new DefaultHttp2Headers()
                                .status(HttpResponseStatus.OK.codeAsText())
                                .set(HttpHeaderNames.CONTENT_TYPE, "application/json");
                CorsHeaders.HEADERS.forEach(headers::set);
                var _ =
                        handler.encoder()
                                .writeHeaders(
                                        context, stream, headers, 0, false, context.newPromise());
                handler.flush(context);
                pending.cancel = pieces.start(new DataFrames(context, stream));
            }
        }
    }

    /// Responds to a request that is still being received. The reset tells the client not to send
    /// the rest.
    private void refuse(ChannelHandlerContext context, int stream, TextReply reply) {
        var _ = cancel(stream);
        var _ = write(context, stream, reply, true).addListener(written -> reset(context, stream));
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
            ChannelHandlerContext context, int stream, TextReply reply, boolean withBody) {
        if (handler.connection().stream(stream) == null) {
            return context.newFailedFuture(new ClosedChannelException());
        }
        byte[] body = reply.body().getBytes(StandardCharsets.UTF_8);
        Http2Headers headers =
                new DefaultHttp2Headers()
                        .status(reply.status().codeAsText())
                        .set(HttpHeaderNames.CONTENT_TYPE, reply.contentType())
                        .setInt(HttpHeaderNames.CONTENT_LENGTH, body.length);
        CorsHeaders.HEADERS.forEach(headers::set);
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

        ReceivedRequest toRequest(Optional<String> commonName) {
            return new ReceivedRequest(
                    text(headers.method()),
                    text(headers.path()),
                    Optional.ofNullable(headers.get(HttpHeaderNames.AUTHORIZATION))
                            .map(CharSequence::toString),
                    commonName,
                    body);
        }

        private static String text(CharSequence value) {
            return value == null ? "" : value.toString();
        }
    }

    /// A body in DATA frames.
    private final class DataFrames implements HttpReply.Sink {
        private final ChannelHandlerContext context;
        private final int stream;

        DataFrames(ChannelHandlerContext context, int stream) {
            this.context = context;
            this.stream = stream;
        }

        @Override
        public void write(String piece, Runnable written) {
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
