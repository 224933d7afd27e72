package io.leme.store.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.ByteArrayOutputStream;

/// An in-memory connection without a socket or a thread. It detects leaked buffers.
public final class EmbeddedConnection implements AutoCloseable {
    private final UnpooledByteBufAllocator buffers = new UnpooledByteBufAllocator(false, true);
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final ByteArrayOutputStream written = new ByteArrayOutputStream();

    public EmbeddedConnection() {
        channel.config().setAllocator(buffers);
        channel.freezeTime();
    }

    public EmbeddedChannel channel() {
        return channel;
    }

    /// Passes bytes to the handlers in pieces, as long as the connection is open.
    public void receive(byte[] bytes, int pieceBytes) {
        for (int at = 0; at < bytes.length && channel.isOpen(); at += pieceBytes) {
            int length = Math.min(pieceBytes, bytes.length - at);
            channel.writeInbound(buffers.heapBuffer(length).writeBytes(bytes, at, length));
            drain();
        }
    }

    /// All that the handlers have sent.
    public byte[] written() {
        drain();
        return written.toByteArray();
    }

    private void drain() {
        channel.runPendingTasks();
        for (ByteBuf piece = channel.readOutbound();
                piece != null;
                piece = channel.readOutbound()) {
            written.writeBytes(ByteBufUtil.getBytes(piece));
            piece.release();
        }
    }

    /// Ends the connection as the loss of its socket does, and checks that no buffer has leaked.
    @Override
    public void close() {
        channel.unsafe().close(channel.voidPromise());
        channel.finishAndReleaseAll();
        assertThat(buffers.metric().usedHeapMemory() + buffers.metric().usedDirectMemory())
                .as("bytes of buffers that were not released")
                .isZero();
    }
}
