package io.leme.store.rpc.http;

import com.google.protobuf.ByteString;
import io.leme.store.rpc.call.CommonName;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Handles the HTTP/1.1 requests of a connection, one after the other. A client may send the next
/// ones before it has its response; while one is waiting, nothing more is read. Belongs to the
/// connection's event loop.
public final class Http1Handler extends SimpleChannelInboundHandler<FullHttpRequest> {
    private final HttpEndpoints endpoints;
    private final Queue<Request> waiting = new ArrayDeque<>();

    /// Cancels the work for the current request; null if there is none.
    private @Nullable Runnable cancel;

    /// Whether the connection closes after the current response. Later requests are then ignored.
    private boolean closing;

    private record Request(
            ReceivedRequest call, boolean keepAlive, boolean withBody, boolean refused) {}

    public Http1Handler(HttpEndpoints endpoints) {
        this.endpoints = endpoints;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
        if (closing) {
            return;
        }
        ReceivedRequest call =
                new ReceivedRequest(
                        request.method().name(),
                        request.uri(),
                        Optional.ofNullable(request.headers().get(HttpHeaderNames.AUTHORIZATION)),
                        CommonName.of(context.pipeline()),
                        ByteString.copyFrom(ByteBufUtil.getBytes(request.content())));
        Request next =
                new Request(
                        call,
                        HttpUtil.isKeepAlive(request),
                        !request.method().equals(HttpMethod.HEAD),
                        request.decoderResult().equals(BodyAdmission.REFUSED));
        if (cancel == null) {
            handle(context, next);
        } else {
            waiting.add(next);
            context.channel().config().setAutoRead(false);
        }
    }

    private void handle(ChannelHandlerContext context, Request request) {
        closing = !request.keepAlive;
        var pending =
                request.refused
                        ? CompletableFuture.<HttpReply>completedFuture(
                                JsonResponses.tooManyRequests())
                        : endpoints.handle(request.call);
        cancel = () -> pending.cancel(true);
        var _ =
                pending.exceptionally(failure ->
                                TextReply.text(
                                        HttpResponseStatus.INTERNAL_SERVER_ERROR, failure + "\n"))
                        .thenAccept(reply ->
                                context.executor().execute(() -> respond(context, request, reply)));
    }

    private void respond(ChannelHandlerContext context, Request request, HttpReply reply) {
        if (!context.channel().isActive()) {
            return;
        }
        switch (reply) {
            case TextReply text -> {
                var _ =
                        write(context, text, request)
                                .addListener(written -> {
                                    if (closing || !written.isSuccess()) {
                                        var _ = context.close();
                                    } else {
                                        handleNext(context);
                                    }
                                });
            }
            case HttpReply.Stream stream -> startStream(context, stream);
        }
    }

    private void handleNext(ChannelHandlerContext context) {
        cancel = null;
        Request next = waiting.poll();
        if (next != null) {
            handle(context, next);
        }
        if (waiting.isEmpty()) {
            context.channel().config().setAutoRead(true);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        Runnable current = cancel;
        if (current != null) {
            current.run();
        }
        context.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        var _ = context.close();
    }

    private static ChannelFuture write(
            ChannelHandlerContext context, TextReply reply, Request request) {
        byte[] body = reply.body().getBytes(StandardCharsets.UTF_8);
        ByteBuf content = request.withBody ? Unpooled.wrappedBuffer(body) : Unpooled.EMPTY_BUFFER;
        FullHttpResponse response =
                new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, reply.status(), content);
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, reply.contentType())
                .set(HttpHeaderNames.CONTENT_LENGTH, body.length)
                .set("X-Content-Type-Options", "nosniff");
        CorsHeaders.HEADERS.forEach(response.headers()::set);
        if (reply.status().equals(HttpResponseStatus.METHOD_NOT_ALLOWED)) {
            response.headers().set(HttpHeaderNames.ALLOW, "GET");
        }
        HttpUtil.setKeepAlive(response, request.keepAlive);
        return context.writeAndFlush(response);
    }

    /// Starts a response in pieces. Continues to read, only to notice when the client disconnects.
    private void startStream(ChannelHandlerContext context, HttpReply.Stream stream) {
        closing = true;
        waiting.clear();
        context.channel().config().setAutoRead(true);
        HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
        head.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, HttpHeaderValues.APPLICATION_JSON)
                .set(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
        CorsHeaders.HEADERS.forEach(head.headers()::set);
        var _ = context.writeAndFlush(head);
        cancel = stream.start(new ChunkedBody(context));
    }

    /// A body in chunked encoding.
    private record ChunkedBody(ChannelHandlerContext context) implements HttpReply.Sink {
        @Override
        public void write(String piece, Runnable written) {
            var bytes = Unpooled.copiedBuffer(piece, StandardCharsets.UTF_8);
            var _ =
                    context.writeAndFlush(new DefaultHttpContent(bytes))
                            .addListener(done -> {
                                if (done.isSuccess()) {
                                    written.run();
                                }
                            });
        }

        @Override
        public void end() {
            var _ =
                    context.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT)
                            .addListener(ChannelFutureListener.CLOSE);
        }
    }
}
