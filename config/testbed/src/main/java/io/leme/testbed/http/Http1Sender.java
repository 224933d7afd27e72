package io.leme.testbed.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/// Sends the requests of an HTTP/1.1 connection one at a time, and queues the others.
final class Http1Sender extends SimpleChannelInboundHandler<HttpObject> implements RequestSender {
    private static final int MAX_LINE_BYTES = 4096;
    private static final int MAX_HEADER_BYTES = 16 * 1024;
    private static final int MAX_CHUNK_BYTES = 64 * 1024;

    private final ApiEndpoint endpoint;
    private final Map<String, String> moreHeaders;
    private final Queue<Pending> waiting = new ArrayDeque<>();
    private @Nullable ChannelPipeline pipeline;
    private @Nullable ResponseHandler current;
    private int status;

    private record Pending(OutgoingRequest request, ResponseHandler handler) {}

    Http1Sender(ApiEndpoint endpoint, Map<String, String> moreHeaders) {
        this.endpoint = endpoint;
        this.moreHeaders = moreHeaders;
    }

    @Override
    public void addTo(ChannelPipeline added) {
        pipeline = added;
        added.addLast(new HttpClientCodec(MAX_LINE_BYTES, MAX_HEADER_BYTES, MAX_CHUNK_BYTES))
                .addLast(this);
    }

    @Override
    public void send(OutgoingRequest request, ResponseHandler handler) {
        waiting.add(new Pending(request, handler));
        next();
    }

    private void next() {
        if (current != null || pipeline == null || waiting.isEmpty()) {
            return;
        }
        Pending pending = waiting.remove();
        current = pending.handler();
        var _ = pipeline.writeAndFlush(encode(pending.request()));
    }

    private FullHttpRequest encode(OutgoingRequest request) {
        FullHttpRequest encoded =
                new DefaultFullHttpRequest(
                        HttpVersion.HTTP_1_1,
                        request.method(),
                        endpoint.path(request.path()),
                        request.sentBody());
        encoded.headers()
                .set(HttpHeaderNames.HOST, endpoint.url().getRawAuthority())
                .set(HttpHeaderNames.ACCEPT, request.accept())
                .set(HttpHeaderNames.USER_AGENT, OutgoingRequest.USER_AGENT);
        moreHeaders.forEach(encoded.headers()::set);
        if (request.hasBody()) {
            encoded.headers()
                    .set(HttpHeaderNames.CONTENT_TYPE, request.contentType())
                    .setInt(HttpHeaderNames.CONTENT_LENGTH, request.body().length);
        }
        return encoded;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject message) {
        if (message instanceof HttpResponse head) {
            status = head.status().code();
        }
        ResponseHandler handler = current;
        if (handler == null || !(message instanceof HttpContent content)) {
            return;
        }
        if (content.content().isReadable()) {
            handler.part(content.content());
        }
        if (message instanceof LastHttpContent) {
            current = null;
            handler.ended(status);
            next();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        fail(new IOException("the connection was closed"));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        fail(cause);
        var _ = context.close();
    }

    private void fail(Throwable cause) {
        ResponseHandler handler = current;
        current = null;
        if (handler != null) {
            handler.failed(cause);
        }
        for (Pending left = waiting.poll(); left != null; left = waiting.poll()) {
            left.handler().failed(cause);
        }
    }
}
