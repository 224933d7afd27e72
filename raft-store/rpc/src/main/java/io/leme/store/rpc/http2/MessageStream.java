package io.leme.store.rpc.http2;

import io.leme.common.http2.UnaryFastPath;
import io.leme.store.rpc.limit.ResponseMemory;
import io.leme.store.rpc.telemetry.CallTraffic.SentMessages;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.CompositeByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.util.ReferenceCountUtil;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes the messages of one streaming call into its HTTP/2 stream without gRPC's framer, which
/// creates a buffer, a task and a promise for each message. Here, consecutive messages share them,
/// so that a thousand cost little more than their bytes.
///
/// Messages are encoded on the event loop, right before it passes them to the kernel: the processor
/// then reads them from its own cache.
///
/// HTTP/2 flow control applies. A message is framed as in gRPC: a zero byte for "not compressed",
/// the length in 4 bytes, and the message.
///
/// Threads: [#send] and [#isReady] on any thread, one at a time; [#message] on the event loop.
public final class MessageStream {
    private static final Logger LOG = LoggerFactory.getLogger(MessageStream.class);

    public static final int PREFIX_BYTES = UnaryFastPath.PREFIX_BYTES;

    /// The approximate number of bytes that should be sent at once.
    public static final int BATCH_BYTES = 64 * 1024;

    /// Fewer bytes are flushed after the tasks that wait, so that the streams of a connection share
    /// a system call.
    private static final int SHARED_FLUSH_BYTES = 16 * 1024;

    /// A stream that [yields][#yieldMemory] may always have this much unwritten.
    private static final int SMALL_BACKLOG_BYTES = 8 * 1024;

    /// Large messages take buffers of this size, because a pool may have room but no larger gap.
    private static final int PIECE_BYTES = 1 << 20;

    private final ChannelHandlerContext context;
    private final Http2ConnectionHandler handler;
    private final int id;
    private final SentMessages sent;
    private final ResponseMemory memory;
    private final AtomicLong unwrittenBytes = new AtomicLong();
    private volatile Runnable readyHandler = () -> {};
    private volatile Runnable failureHandler = () -> {};
    private volatile int readyThreshold = Integer.MAX_VALUE;
    private volatile boolean readyHandlerDue;
    private volatile boolean yields;

    /// The buffer that the event loop is filling.
    private @Nullable ByteBuf batch;

    private int messages;
    private boolean failed;

    MessageStream(
            ChannelHandlerContext context,
            Http2ConnectionHandler handler,
            int id,
            SentMessages sent,
            ResponseMemory memory) {
        this.context = context;
        this.handler = handler;
        this.id = id;
        this.sent = sent;
        this.memory = memory;
    }

    boolean isOnEventLoop() {
        return context.executor().inEventLoop();
    }

    /// The client counts as ready while fewer than `bytes` wait to be written. `onReady` runs on
    /// the event loop when [#isReady] may be true again after it was false.
    public void setReadyThreshold(int bytes, Runnable onReady) {
        readyThreshold = bytes;
        readyHandler = onReady;
    }

    /// `onFailure` runs on the event loop when a message could not be sent, for example for lack of
    /// memory. No later message is sent then, so that the client never misses one in the middle.
    public void setFailureHandler(Runnable onFailure) {
        failureHandler = onFailure;
    }

    /// Lets the stream fail while responses take all their memory, also for a message that would
    /// count as small. Thousands of such streams then leave the reserve to the other calls.
    public void yieldMemory() {
        yields = true;
    }

    /// False while more bytes wait to be written than the client should have to read. `unsent` is
    /// the number of bytes that the caller still holds.
    ///
    /// Returning false promises a call of the ready handler. So the bytes are compared again after
    /// the promise is noted: all of them may have been written in the meantime, and nothing else
    /// would keep it.
    public boolean isReady(int unsent) {
        if (isBelow(unsent)) {
            return true;
        }
        readyHandlerDue = true;
        return isBelow(unsent);
    }

    private boolean isBelow(int unsent) {
        return unwrittenBytes.get() + unsent < readyThreshold;
    }

    /// Sends messages that `writer` encodes on the event loop, with a call of [#message] for each.
    ///
    /// @param bytes the size of all messages, with their prefixes
    public void send(int bytes, Runnable writer) {
        unwrittenBytes.addAndGet(bytes);
        execute(() -> {
            if (!failed && !tryWrite(bytes, writer)) {
                failed = true;
                failureHandler.run();
            }
        });
    }

    // After any failure, the client must not get later messages.
    @SuppressWarnings("IllegalCatch")
    private boolean tryWrite(int bytes, Runnable writer) {
        if (yields && unwrittenBytes.get() > SMALL_BACKLOG_BYTES && memory.isAtLimit()) {
            return false;
        }
        try {
            if (!memory.admit(bytes, () -> batch = allocate(bytes)) || batch == null) {
                return false;
            }
            messages = 0;
            writer.run();
        } catch (RuntimeException | Error e) {
            LOG.warn("a stream ends: its messages could not be written", e);
            ReferenceCountUtil.release(batch);
            batch = null;
            return false;
        }
        ByteBuf encoded = Objects.requireNonNull(batch);
        batch = null;
        write(encoded, bytes);
        return true;
    }

    /// Returns null if there is no memory, which the member survives as it does any refusal.
    private @Nullable ByteBuf allocate(int bytes) {
        CompositeByteBuf pieces = null;
        try {
            if (bytes <= 2 * PIECE_BYTES) {
                return context.alloc().directBuffer(bytes);
            }
            pieces = context.alloc().compositeDirectBuffer(Integer.MAX_VALUE);
            while (pieces.capacity() < bytes) {
                pieces.addComponent(
                        context.alloc()
                                .directBuffer(PIECE_BYTES, PIECE_BYTES)
                                .writerIndex(PIECE_BYTES));
            }
            return pieces;
        } catch (OutOfMemoryError noBuffer) {
            ReferenceCountUtil.release(pieces);
            return null;
        }
    }

    /// The buffer for the next message. The caller has to write `length` bytes at once.
    public ByteBuf message(int length) {
        messages++;
        return Objects.requireNonNull(batch).writeByte(0).writeInt(length);
    }

    /// Runs `task` on the event loop after everything that was sent before. Does nothing if the
    /// connection is closed.
    public void execute(Runnable task) {
        UnaryFastPath.execute(context, task);
    }

    /// If the stream has ended, the encoder releases the bytes.
    private void write(ByteBuf encoded, int bytes) {
        sent.add(messages, encoded.readableBytes() - (long) messages * PREFIX_BYTES);
        var _ =
                handler.encoder()
                        .writeData(context, id, encoded, 0, false, context.newPromise())
                        .addListener(done -> written(bytes));
        // Flushes through the handler, whose flow control keeps the data until then.
        if (bytes < SHARED_FLUSH_BYTES) {
            execute(() -> handler.flush(context));
        } else {
            handler.flush(context);
        }
    }

    private void written(int bytes) {
        long left = unwrittenBytes.addAndGet(-bytes);
        if (readyHandlerDue && left < readyThreshold) {
            readyHandlerDue = false;
            readyHandler.run();
        }
    }
}
