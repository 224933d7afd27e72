package io.leme.store.rpc.http;

import io.leme.store.net.NettyPorts;
import io.leme.store.rpc.limit.LoopTurns;
import io.leme.store.rpc.limit.ResponseMemory;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.CoalescingBufferQueue;
import java.nio.channels.ClosedChannelException;

/// Writes a large response of HTTP/1.1, or message of a WebSocket, one piece in each turn of the
/// event loop, because TLS would encrypt all of it at once. Closes the connection of a client that
/// stalls while memory is short.
///
/// Belongs to the connection's event loop.
public final class PacedWriter extends ChannelOutboundHandlerAdapter {
    private final Channel connection;
    private final CoalescingBufferQueue waiting;
    private final ResponseMemory.Account unread;
    private boolean sending;
    private boolean movedSinceCheck;

    public PacedWriter(Channel connection, ResponseMemory memory) {
        this.connection = connection;
        this.waiting = new CoalescingBufferQueue(connection);
        this.unread = memory.open(connection.eventLoop(), this::checkProgress);
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        ByteBuf bytes = (ByteBuf) message;
        if (waiting.isEmpty() && bytes.readableBytes() <= LoopTurns.WRITE_BYTES) {
            var _ = context.write(bytes, promise);
            return;
        }
        ByteBuf direct = bytes.isDirect() ? bytes : moveOffHeap(bytes);
        unread.add(direct.readableBytes());
        waiting.add(direct, promise);
    }

    /// The heap has no budget for responses that wait.
    private ByteBuf moveOffHeap(ByteBuf bytes) {
        try {
            return connection.alloc().directBuffer(bytes.readableBytes()).writeBytes(bytes);
        } finally {
            bytes.release();
        }
    }

    @Override
    public void flush(ChannelHandlerContext context) {
        if (!sending && !waiting.isEmpty()) {
            sending = true;
            movedSinceCheck = true;
            ChannelPromise sent = context.newPromise();
            ByteBuf piece = waiting.remove(LoopTurns.WRITE_BYTES, sent);
            unread.add(-piece.readableBytes());
            var _ = context.write(piece, sent).addListener(_ -> resume(context, sent.isSuccess()));
        }
        context.flush();
    }

    private void resume(ChannelHandlerContext context, boolean written) {
        if (written) {
            LoopTurns.inNextTurn(
                    context.executor(),
                    () -> {
                        sending = false;
                        flush(context);
                    });
        } else {
            NettyPorts.disconnect(connection);
        }
    }

    private void checkProgress(boolean scarce) {
        if (scarce && !movedSinceCheck && !waiting.isEmpty()) {
            NettyPorts.disconnect(connection);
        }
        movedSinceCheck = false;
    }

    /// Also called when the connection has closed.
    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        if (!waiting.isEmpty()) {
            waiting.releaseAndFailAll(new ClosedChannelException());
        }
        // Comes last, because the listener of a failed write may write again.
        unread.add(-unread.bytes());
    }
}
