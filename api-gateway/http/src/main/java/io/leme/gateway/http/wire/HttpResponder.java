package io.leme.gateway.http.wire;

import io.leme.gateway.http.DuplexStream;
import io.leme.gateway.http.Reply;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.IOException;
import java.util.function.BiFunction;

/// Serves HTTP/1.1 on a stream. The bodies of requests are read and dropped.
///
/// @param replies gives the reply for a method and a path without its query
public record HttpResponder(BiFunction<String, String, Reply.Full> replies) {
    /// Returns when the client has ended, or has asked for the end.
    public void serve(DuplexStream client) throws IOException {
        var reader = new FrameReader(client.in(), new HttpRequestDecoder());
        var writer = new FrameWriter(client.out(), new HttpResponseEncoder());
        boolean open = true;
        while (open && reader.next() instanceof HttpRequest request) {
            if (request.decoderResult().isFailure()) {
                writer.write(response(Reply.text(400, "400 Bad Request\n"), true, false));
                return;
            }
            if (HttpUtil.is100ContinueExpected(request)) {
                writer.write(
                        new DefaultFullHttpResponse(
                                HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
            }
            open = skipBody(reader) && HttpUtil.isKeepAlive(request);
            Reply.Full reply =
                    replies.apply(request.method().name(), request.uri().split("\\?", 2)[0]);
            writer.write(response(reply, !request.method().equals(HttpMethod.HEAD), open));
        }
    }

    /// @return whether the body was complete
    private static boolean skipBody(FrameReader reader) throws IOException {
        for (Object part = reader.next(); part != null; part = reader.next()) {
            if (part instanceof LastHttpContent last) {
                return last.decoderResult().isSuccess();
            }
        }
        return false;
    }

    private static Object response(Reply.Full reply, boolean withBody, boolean keepAlive) {
        var response =
                new DefaultFullHttpResponse(
                        HttpVersion.HTTP_1_1,
                        HttpResponseStatus.valueOf(reply.code()),
                        withBody ? Unpooled.wrappedBuffer(reply.body()) : Unpooled.EMPTY_BUFFER);
        reply.fields().forEach(field -> response.headers().add(field.name(), field.value()));
        response.headers().setInt(HttpHeaderNames.CONTENT_LENGTH, reply.body().length);
        HttpUtil.setKeepAlive(response, keepAlive);
        return response;
    }
}
