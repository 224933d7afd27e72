package io.leme.gateway.outbound;

import io.leme.machinery.clock.WaitLimit;
import io.leme.machinery.stream.ChunkInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// Hands the body of a response from the thread of its channel to a reader that blocks.
final class InboundBody extends ChunkInputStream {
    /// Above this, the channel is not read, which stops the server.
    private static final int MAX_BUFFERED_BYTES = 256 << 10;

    /// An empty chunk is the last.
    private final BlockingQueue<byte[]> chunks = new LinkedBlockingQueue<>();

    private final AtomicInteger bufferedBytes = new AtomicInteger();
    private final Runnable onRoom;
    private final Runnable onClose;
    private volatile @Nullable IOException failure;
    private volatile boolean ended;
    private volatile long readTimeoutNanos = Long.MAX_VALUE;

    /// @param onRoom runs when a chunk was taken from a full buffer
    /// @param onClose runs when the reader gives up before the end
    InboundBody(Runnable onRoom, Runnable onClose) {
        this.onRoom = onRoom;
        this.onClose = onClose;
    }

    void add(byte[] chunk) {
        if (chunk.length > 0 && !ended) {
            bufferedBytes.addAndGet(chunk.length);
            chunks.add(chunk);
        }
    }

    void limitReads(long timeoutNanos) {
        readTimeoutNanos = timeoutNanos;
    }

    boolean hasRoom() {
        return bufferedBytes.get() <= MAX_BUFFERED_BYTES;
    }

    /// @param cause null if the body is complete
    void end(@Nullable IOException cause) {
        if (!ended) {
            failure = cause;
            ended = true;
            chunks.add(new byte[0]);
        }
    }

    /// Empty if the body is too large.
    Optional<byte[]> whole(long maxBytes, WaitLimit limit)
            throws IOException, InterruptedException {
        var all = new ByteArrayOutputStream();
        while (all.size() <= maxBytes) {
            byte[] chunk = next(limit.leftNanos());
            if (chunk.length == 0) {
                return Optional.of(all.toByteArray());
            }
            all.writeBytes(chunk);
        }
        return Optional.empty();
    }

    private byte[] next(long timeoutNanos) throws IOException, InterruptedException {
        byte[] chunk = chunks.poll(timeoutNanos, TimeUnit.NANOSECONDS);
        if (chunk == null) {
            throw OutboundErrors.deadlineExceeded();
        }
        if (chunk.length == 0) {
            chunks.add(chunk);
            if (failure != null) {
                throw failure;
            }
        } else if (bufferedBytes.getAndAdd(-chunk.length) > MAX_BUFFERED_BYTES) {
            onRoom.run();
        }
        return chunk;
    }

    @Override
    protected byte @Nullable [] nextChunk() throws IOException {
        try {
            byte[] chunk = next(readTimeoutNanos);
            return chunk.length == 0 ? null : chunk;
        } catch (InterruptedException _) {
            throw OutboundErrors.canceled();
        }
    }

    @Override
    public void close() {
        if (!ended) {
            onClose.run();
        }
    }
}
