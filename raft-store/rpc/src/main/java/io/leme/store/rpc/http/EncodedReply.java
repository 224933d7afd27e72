package io.leme.store.rpc.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/// A reply that is ready to be written.
///
/// @param body is empty unless the reply is a [TextReply]
record EncodedReply(HttpReply reply, ByteBuf body) {
    /// Passes the reply, or its failure, to `respond` on the event loop, which has to retain the
    /// body if it writes it.
    static void deliver(
            CompletableFuture<HttpReply> pending,
            ChannelHandlerContext connection,
            BiConsumer<HttpReply, ByteBuf> respond) {
        var _ =
                pending.thenApply(reply -> of(reply, connection))
                        .exceptionally(
                                failure -> of(HttpEndpoints.internalError(failure), connection))
                        .thenAccept(ready ->
                                connection.executor().execute(() -> ready.passTo(respond)));
    }

    private static EncodedReply of(HttpReply reply, ChannelHandlerContext connection) {
        return new EncodedReply(
                reply,
                reply instanceof TextReply text
                        ? text.encode(connection.alloc())
                        : Unpooled.EMPTY_BUFFER);
    }

    private void passTo(BiConsumer<HttpReply, ByteBuf> respond) {
        try {
            respond.accept(reply, body);
        } finally {
            body.release();
        }
    }
}
