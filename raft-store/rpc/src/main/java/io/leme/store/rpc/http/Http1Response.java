package io.leme.store.rpc.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Consumer;

/// Writes one response of HTTP/1.1 or HTTP/1.0, and says in it whether the connection stays open.
///
/// @param finished called on the event loop when the end of the response was written
record Http1Response(
        ChannelHandlerContext context,
        HttpRequest request,
        Map<String, String> corsHeaders,
        boolean keepAlive,
        Consumer<ChannelFuture> finished)
        implements HttpReply.Sink {
    /// Whether the client knows chunks. Without them, the end of the connection ends a stream.
    static boolean hasChunks(HttpRequest request) {
        return request.protocolVersion().compareTo(HttpVersion.HTTP_1_1) >= 0;
    }

    void send(TextReply reply, ByteBuf body) {
        HttpResponse head = head(reply.status(), reply.contentType());
        head.headers()
                .set(HttpHeaderNames.CONTENT_LENGTH, body.readableBytes())
                .set("X-Content-Type-Options", "nosniff");
        if (reply.status().equals(HttpResponseStatus.METHOD_NOT_ALLOWED)) {
            head.headers().set(HttpHeaderNames.ALLOW, "GET");
        }
        var _ = context.write(head);
        finish(
                request.method().equals(HttpMethod.HEAD)
                        ? LastHttpContent.EMPTY_LAST_CONTENT
                        : new DefaultLastHttpContent(body.retain()));
    }

    @Override
    public void begin(HttpResponseStatus status) {
        HttpResponse head = head(status, HttpHeaderValues.APPLICATION_JSON);
        HttpUtil.setTransferEncodingChunked(head, hasChunks(request));
        var _ = context.write(head);
    }

    @Override
    public void write(String line, Runnable written) {
        ByteBuf bytes = Unpooled.wrappedBuffer((line + "\n").getBytes(StandardCharsets.UTF_8));
        HttpReply.Sink.onSuccess(context.writeAndFlush(new DefaultHttpContent(bytes)), written);
    }

    @Override
    public void end() {
        finish(LastHttpContent.EMPTY_LAST_CONTENT);
    }

    private void finish(LastHttpContent last) {
        ChannelFuture written = context.writeAndFlush(last);
        var _ = written.addListener(_ -> finished.accept(written));
    }

    private HttpResponse head(HttpResponseStatus status, CharSequence contentType) {
        HttpVersion version = hasChunks(request) ? HttpVersion.HTTP_1_1 : HttpVersion.HTTP_1_0;
        HttpResponse head = new DefaultHttpResponse(version, status);
        head.headers().set(HttpHeaderNames.CONTENT_TYPE, contentType);
        corsHeaders.forEach(head.headers()::set);
        if (!keepAlive) {
            head.headers().set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        } else if (!version.isKeepAliveDefault()) {
            head.headers().set(HttpHeaderNames.CONNECTION, HttpHeaderValues.KEEP_ALIVE);
        }
        return head;
    }
}
