package io.leme.store.rpc.http;

import com.google.protobuf.ByteString;
import io.leme.store.error.StoreError;
import io.leme.store.rpc.call.InboundMemory;
import io.leme.store.rpc.limit.ConnectionShare;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/// Handles the requests of an HTTP/2 connection that are not gRPC. Belongs to the connection's
/// event loop.
public final class Http2RequestHandler {
    private final Http2ConnectionHandler handler;
    private final HttpEndpoints endpoints;
    private final InboundMemory memory;
    private final ConnectionShare share;

    /// The requests that have no complete response yet, by stream.
    private final Map<Integer, Pending> pendingRequests = new HashMap<>();

    public Http2RequestHandler(
            Http2ConnectionHandler handler,
            HttpEndpoints endpoints,
            InboundMemory memory,
            ConnectionShare share) {
        this.handler = handler;
        this.endpoints = endpoints;
        this.memory = memory;
        this.share = share;
    }

    public void start(
            ChannelHandlerContext context, int stream, Http2Headers headers, boolean endOfStream) {
        Pending pending = new Pending(context, stream, headers);
        pendingRequests.put(stream, pending);
        if (endOfStream) {
            pending.handle();
        }
    }

    /// Responds to the headers of a request with an error.
    public void refuse(
            ChannelHandlerContext context, int stream, Http2Headers headers, StoreError error) {
        start(context, stream, headers, false);
        refuse(stream, JsonResponses.error(error));
    }

    /// Takes a part of a request's body. Returns false if the stream has no request of this
    /// handler.
    public boolean receive(int stream, ByteBuf data, boolean endOfStream) {
        Pending pending = pendingRequests.get(stream);
        if (pending == null) {
            return false;
        }
        int bytes = data.readableBytes();
        if (pending.body.size() + bytes > memory.maxJsonBytes()) {
            refuse(stream, HttpEndpoints.TOO_LARGE);
        } else if (!pending.upload.tryGrow(bytes)) {
            refuse(stream, JsonResponses.tooManyRequests());
        } else {
            pending.upload.received(bytes);
            pending.body = pending.body.concat(ByteString.copyFrom(data.nioBuffer()));
            if (endOfStream) {
                pending.handle();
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

    /// Responds to a request that is still being received. The reset tells the client not to send
    /// the rest.
    private void refuse(int stream, TextReply reply) {
        Pending pending = pendingRequests.get(stream);
        if (pending != null) {
            var _ = cancel(stream);
            ByteBuf text = reply.encode(pending.context.alloc());
            var _ = pending.send(reply, text).addListener(_ -> pending.reset());
            text.release();
        }
    }

    /// A request that is being received, and then its response that is being sent.
    private final class Pending implements HttpReply.Sink {
        private final ChannelHandlerContext context;
        private final int stream;
        private final Http2Headers headers;
        private final InboundMemory.Upload upload;
        private ByteString body = ByteString.EMPTY;
        private Runnable cancel = () -> {};

        Pending(ChannelHandlerContext context, int stream, Http2Headers headers) {
            this.context = context;
            this.stream = stream;
            this.headers = headers;
            Runnable evict = () -> refuse(stream, JsonResponses.tooManyRequests());
            this.upload = memory.begin(context.executor(), evict);
        }

        void handle() {
            ReceivedRequest request = toRequest();
            upload.complete();
            body = ByteString.EMPTY;
            if (HttpEndpoints.isScrape(request)) {
                cancel = share.inTurn(ConnectionShare.Work.SCRAPE, () -> serve(request));
            } else {
                share.run(() -> {
                    var result = serve(request);
                    cancel = () -> result.cancel(true);
                });
            }
        }

        private CompletableFuture<HttpReply> serve(ReceivedRequest request) {
            CompletableFuture<HttpReply> result = endpoints.handle(request);
            EncodedReply.deliver(result, context, this::respond);
            return result;
        }

        /// With the headers that the endpoints read.
        private ReceivedRequest toRequest() {
            HttpHeaders selected =
                    DefaultHttpHeadersFactory.headersFactory().withValidation(false).newHeaders();
            if (headers.authority() != null) {
                selected.set(HttpHeaderNames.HOST, headers.authority());
            }
            for (CharSequence name :
                    List.of(
                            HttpHeaderNames.AUTHORIZATION,
                            HttpHeaderNames.ORIGIN,
                            HttpHeaderNames.ACCEPT_LANGUAGE,
                            HttpHeaderNames.USER_AGENT)) {
                selected.set(name, headers.getAll(name));
            }
            String method = Objects.toString(headers.method(), "");
            String path = Objects.toString(headers.path(), "");
            return ReceivedRequest.of(context.pipeline(), method, path, selected, body);
        }

        private void respond(HttpReply reply, ByteBuf encoded) {
            if (pendingRequests.get(stream) != this) {
                // The client has cancelled the request in the meantime.
                return;
            }
            upload.close();
            switch (reply) {
                case TextReply text -> {
                    pendingRequests.remove(stream);
                    var _ = send(text, encoded);
                }
                case HttpReply.Stream lines -> share.run(() -> cancel = lines.start(this));
                case WebSocketUpgrade _ ->
                        throw new IllegalStateException("HTTP/2 has no Upgrade header");
            }
        }

        void reset() {
            if (isOpen()) {
                long code = Http2Error.NO_ERROR.code();
                var _ =
                        handler.encoder()
                                .writeRstStream(context, stream, code, context.newPromise());
                handler.flush(context);
            }
        }

        ChannelFuture send(TextReply reply, ByteBuf text) {
            if (!isOpen()) {
                return context.newFailedFuture(new ClosedChannelException());
            }
            boolean withBody = !HttpMethod.HEAD.asciiName().contentEquals(headers.method());
            Http2Headers head = head(reply.status(), reply.contentType());
            head.setInt(HttpHeaderNames.CONTENT_LENGTH, text.readableBytes());
            ChannelFuture written = writeHeaders(head, !withBody);
            if (withBody) {
                return sendData(text.retain(), true);
            }
            handler.flush(context);
            return written;
        }

        private Http2Headers head(HttpResponseStatus status, String contentType) {
            Http2Headers head = new DefaultHttp2Headers().status(status.codeAsText());
            head.set(HttpHeaderNames.CONTENT_TYPE, contentType);
            endpoints.corsHeaders(headers.get(HttpHeaderNames.ORIGIN)).forEach(head::set);
            return head;
        }

        @Override
        public void begin(HttpResponseStatus status) {
            context.executor()
                    .execute(() -> {
                        if (isOpen()) {
                            var _ = writeHeaders(head(status, "application/json"), false);
                        }
                    });
        }

        @Override
        public void write(String line, Runnable written) {
            byte[] piece = (line + "\n").getBytes(StandardCharsets.UTF_8);
            context.executor()
                    .execute(() -> HttpReply.Sink.onSuccess(sendPiece(piece, false), written));
        }

        @Override
        public void end() {
            context.executor()
                    .execute(() -> {
                        pendingRequests.remove(stream);
                        var _ = sendPiece(new byte[0], true);
                    });
        }

        private ChannelFuture sendPiece(byte[] piece, boolean last) {
            return isOpen()
                    ? sendData(context.alloc().directBuffer(piece.length).writeBytes(piece), last)
                    : context.newFailedFuture(new ClosedChannelException());
        }

        private ChannelFuture writeHeaders(Http2Headers head, boolean last) {
            return handler.encoder()
                    .writeHeaders(context, stream, head, 0, last, context.newPromise());
        }

        private ChannelFuture sendData(ByteBuf data, boolean last) {
            ChannelFuture written =
                    handler.encoder()
                            .writeData(context, stream, data, 0, last, context.newPromise());
            // Flushes through the handler, whose flow control keeps the data until then.
            handler.flush(context);
            return written;
        }

        private boolean isOpen() {
            return handler.connection().stream(stream) != null;
        }
    }
}
