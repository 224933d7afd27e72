package io.leme.store.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.SslHandler;
import java.util.List;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/// Encrypts and decrypts each TLS record in a buffer on the heap. The JDK would pass a direct
/// buffer through new arrays, 512 bytes at a time. Incomplete records wait in their direct buffers,
/// so a slow sender holds no heap.
///
/// Writes are encrypted as a [PlaintextBatch], because Netty would take three buffers and three
/// copies for each record. During a handshake and at the close they go through Netty's queue.
public final class HeapSslHandler extends SslHandler {
    private static final int HEADER_BYTES = 5;
    private static final int LENGTH_AT = 3;

    /// A batch is encrypted at this size without a flush, because only then do its bytes count
    /// against the channel's writability.
    private static final int BATCH_BYTES = 64 << 10;

    private @Nullable PlaintextBatch batch;

    /// The last write that went through Netty's queue, which later ones must not overtake.
    private @Nullable ChannelFuture queued;

    private boolean removed;

    /// @param engine of the JDK, which takes one record at a time
    /// @param handshakes runs their computations
    public HeapSslHandler(SSLEngine engine, Executor handshakes) {
        super(engine, handshakes);
        setCumulator(NettyPorts.COMPACTING_CUMULATOR);
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise)
            throws Exception {
        if (removed || !(message instanceof ByteBuf plaintext)) {
            super.write(context, message, promise);
            return;
        }
        if (batch == null) {
            batch = new PlaintextBatch();
        }
        batch.add(plaintext, promise);
        if (batch.bytes() >= BATCH_BYTES) {
            var _ = endBatch(context);
        }
    }

    @Override
    public void flush(ChannelHandlerContext context) throws Exception {
        if (endBatch(context)) {
            context.flush();
        } else {
            super.flush(context);
        }
    }

    /// Moves unflushed writes to Netty's queue, because Netty releases and fails those on removal.
    /// If the listener of a failed write writes again, that also goes to Netty's queue, because no
    /// flush will follow.
    @Override
    public void handlerRemoved0(ChannelHandlerContext context) throws Exception {
        removed = true;
        queueBatch(context);
        super.handlerRemoved0(context);
    }

    /// @return false if Netty's queue has to be flushed
    private boolean endBatch(ChannelHandlerContext context) throws Exception {
        if (!isSteady()) {
            queueBatch(context);
            return false;
        }
        PlaintextBatch full = batch;
        batch = null;
        if (full != null) {
            send(context, full);
        }
        return true;
    }

    private boolean isSteady() {
        return (queued == null || queued.isDone())
                && handshakeFuture().isSuccess()
                && engine().getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING
                && !engine().isOutboundDone();
    }

    private void queueBatch(ChannelHandlerContext context) throws Exception {
        PlaintextBatch full = batch;
        batch = null;
        if (full != null) {
            for (PlaintextBatch.Write write : full.writes()) {
                ChannelPromise promise = write.promise().unvoid();
                queued = promise;
                super.write(context, write.plaintext(), promise);
            }
        }
    }

    /// A failure closes the connection, because later writes must not follow a lost one.
    @SuppressWarnings("IllegalCatch")
    private void send(ChannelHandlerContext context, PlaintextBatch full) {
        ChannelPromise sent = context.newPromise().addListener(full);
        try {
            var _ = context.write(full.encrypt(engine(), context.alloc()), sent);
        } catch (SSLException | RuntimeException | OutOfMemoryError failure) {
            var _ = context.close();
            sent.setFailure(failure);
        }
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
