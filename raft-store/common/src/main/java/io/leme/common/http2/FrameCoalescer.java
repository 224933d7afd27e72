package io.leme.common.http2;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.util.concurrent.Future;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Copies small HTTP/2 frames that are written between two flushes into one buffer. A response has
/// at least three frames, and each would be passed to the kernel separately.
///
/// Belongs to the connection's event loop.
public final class FrameCoalescer extends EmptyFlushFilter {
    /// A larger frame costs more to copy than to send separately.
    private static final int MAX_FRAME_BYTES = 1 << 10;

    private static final int INITIAL_BYTES = 1 << 10;
    private static final int MAX_BYTES = 64 << 10;

    private final BandwidthPings pings = new BandwidthPings(this);
    private @Nullable ChannelHandlerContext context;
    private @Nullable ByteBuf joined;

    /// The promises of the frames in `joined`.
    private List<ChannelPromise> promises = new ArrayList<>();

    private long unflushedBytes;

    public BandwidthPings pings() {
        return pings;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (message instanceof ByteBuf frame && frame.readableBytes() <= MAX_FRAME_BYTES) {
            join(context, frame, promise);
        } else {
            send(context);
            unflushedBytes += message instanceof ByteBuf frame ? frame.readableBytes() : 0;
            super.write(context, message, promise);
        }
    }

    private void join(ChannelHandlerContext context, ByteBuf frame, ChannelPromise promise) {
        ByteBuf open;
        try {
            open = open(context);
            open.writeBytes(frame);
        } finally {
            frame.release();
        }
        promises.add(promise);
        if (open.readableBytes() >= MAX_BYTES) {
            send(context);
        }
    }

    /// The buffer for the next frame. The caller has to write its `bytes` at once.
    ByteBuf buffer(int bytes) {
        ChannelHandlerContext ctx = Objects.requireNonNull(context);
        if (joined != null && joined.readableBytes() + bytes > MAX_BYTES) {
            send(ctx);
        }
        return open(ctx);
    }

    /// Removes the frame that was written last, if it is this one and has not been sent.
    boolean takeBack(byte[] frame) {
        ByteBuf open = joined;
        if (open == null || open.readableBytes() < frame.length) {
            return false;
        }
        int start = open.writerIndex() - frame.length;
        if (!open.nioBuffer(start, frame.length).equals(ByteBuffer.wrap(frame))) {
            return false;
        }
        open.writerIndex(start);
        if (start == 0 && promises.size() == 1) {
            joined = null;
            open.release();
            promises.removeLast().trySuccess();
        }
        return true;
    }

    /// Completes when the frame that was written last has been sent.
    ChannelFuture written() {
        ChannelHandlerContext ctx = Objects.requireNonNull(context);
        if (joined == null) {
            return ctx.newSucceededFuture();
        }
        ChannelPromise promise = ctx.newPromise();
        promises.add(promise);
        return promise;
    }

    private ByteBuf open(ChannelHandlerContext context) {
        ByteBuf open = joined;
        if (open == null) {
            open = context.alloc().directBuffer(INITIAL_BYTES);
            joined = open;
        }
        return open;
    }

    private void send(ChannelHandlerContext context) {
        ByteBuf full = joined;
        if (full == null) {
            return;
        }
        joined = null;
        unflushedBytes += full.readableBytes();
        List<ChannelPromise> written = promises;
        promises = new ArrayList<>();
        ChannelPromise sent = context.newPromise();
        super.write(context, full, sent);
        var _ = sent.addListener(done -> complete(written, done));
    }

    private static void complete(List<ChannelPromise> promises, Future<?> done) {
        for (ChannelPromise promise : promises) {
            if (done.isSuccess()) {
                promise.trySuccess();
            } else {
                promise.tryFailure(done.cause());
            }
        }
    }

    @Override
    public void flush(ChannelHandlerContext context) {
        pings.flushing(unflushedBytes + (joined == null ? 0 : joined.readableBytes()));
        send(context);
        unflushedBytes = 0;
        super.flush(context);
    }

    /// Fails the frames that were not flushed before the connection ended, and those that their
    /// listeners write: HTTP/2 answers a failed RST_STREAM with a GOAWAY.
    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        pings.cancel();
        while (joined != null) {
            joined.release();
            joined = null;
            List<ChannelPromise> failed = promises;
            promises = new ArrayList<>();
            complete(failed, context.newFailedFuture(new ClosedChannelException()));
        }
    }
}
