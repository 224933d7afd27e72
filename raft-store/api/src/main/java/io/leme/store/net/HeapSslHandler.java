package io.leme.store.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslHandler;
import java.util.List;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/// Decrypts each TLS record in a buffer on the heap. The JDK would pass a direct buffer through new
/// arrays, 512 bytes at a time.
///
/// Incomplete records wait in their direct buffers, so a slow sender holds no heap.
public final class HeapSslHandler extends SslHandler {
    private static final int HEADER_BYTES = 5;
    private static final int LENGTH_AT = 3;

    /// @param engine of the JDK, which takes one record at a time
    /// @param handshakes runs their computations
    public HeapSslHandler(SSLEngine engine, Executor handshakes) {
        super(engine, handshakes);
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf input, List<Object> output)
            throws SSLException {
        int length =
                input.isReadable(HEADER_BYTES)
                        ? HEADER_BYTES + input.getUnsignedShort(input.readerIndex() + LENGTH_AT)
                        : 0;
        if (length == 0 || !input.isReadable(length) || !handshakeFuture().isSuccess()) {
            super.decode(context, input, output);
            return;
        }
        ByteBuf record = context.alloc().heapBuffer(length);
        try {
            super.decode(context, record.writeBytes(input, length), output);
        } finally {
            // Netty reads nothing while the engine is busy with a task.
            int unread = record.readableBytes();
            record.release();
            input.readerIndex(input.readerIndex() - unread);
        }
    }
}
