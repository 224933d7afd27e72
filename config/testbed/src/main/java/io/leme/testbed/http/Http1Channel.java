package io.leme.testbed.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;

/// A connection of HTTP/1.1, whose responses come in the order of the requests.
final class Http1Channel extends ApiChannel {
    private static final int MAX_LINE_BYTES = 4096;
    private static final int MAX_HEADER_BYTES = 16 * 1024;
    private static final int MAX_CHUNK_BYTES = 64 * 1024;

    private final Channel socket;
    private final Queue<ResponseReader> readers = new ArrayDeque<>();

    Http1Channel(Route route, Channel socket) {
        super(route, socket);
        this.socket = socket;
    }

    @Override
    void addCodec(ChannelPipeline pipeline) {
        pipeline.addLast(
                new HttpClientCodec(MAX_LINE_BYTES, MAX_HEADER_BYTES, MAX_CHUNK_BYTES),
                new Responses());
    }

    @Override
    void write(OutgoingRequest request, ResponseReader reader) {
        ApiEndpoint server = route().endpoint();
        var encoded =
                new DefaultFullHttpRequest(
                        HttpVersion.HTTP_1_1,
                        request.method(),
                        server.path(request.path()),
                        request.sentBody());
        encoded.headers().set(HttpHeaderNames.HOST, server.url().getRawAuthority());
        forEachField(request, encoded.headers()::set);
        readers.add(reader);
        var _ = socket.writeAndFlush(encoded);
    }

    @Override
    void abandon(ResponseReader reader) {
        if (readers.contains(reader)) {
            close();
        }
    }

    private final class Responses extends LastHandler {
        @Override
        protected void channelRead0(ChannelHandlerContext context, Object message) {
            if (readers.isEmpty()) {
                return;
            }
            if (message instanceof HttpResponse head) {
                readers.element().began(head.status().code());
            }
            if (message instanceof HttpContent content) {
                readers.element().read(content.content());
            }
            if (message instanceof LastHttpContent) {
                readers.remove().completed();
            }
        }

        @Override
        void closed(IOException cause) {
            while (!readers.isEmpty()) {
                readers.remove().failed(cause);
            }
        }
    }
}
