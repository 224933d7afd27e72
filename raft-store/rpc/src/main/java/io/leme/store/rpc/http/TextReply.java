package io.leme.store.rpc.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.nio.charset.StandardCharsets;

/// A complete HTTP response with a text body.
record TextReply(HttpResponseStatus status, String contentType, String body) implements HttpReply {
    private static final int MAX_HEAP_BYTES = 1 << 10;

    static TextReply text(HttpResponseStatus status, String body) {
        return new TextReply(status, "text/plain; charset=utf-8", body);
    }

    /// With the status as its text.
    static TextReply of(HttpResponseStatus status) {
        return text(status, status + "\n");
    }

    static TextReply json(HttpResponseStatus status, String body) {
        return new TextReply(status, "application/json", body);
    }

    /// Has to be called on the thread that made the reply, because encoding a large body would
    /// block an event loop. A large body goes into direct memory, because it may wait for a slow
    /// client.
    ByteBuf encode(ByteBufAllocator buffers) {
        byte[] text = body.getBytes(StandardCharsets.UTF_8);
        return text.length <= MAX_HEAP_BYTES
                ? Unpooled.wrappedBuffer(text)
                : buffers.directBuffer(text.length).writeBytes(text);
    }
}
