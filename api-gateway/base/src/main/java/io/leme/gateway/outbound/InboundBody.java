package io.leme.gateway.outbound;

import io.leme.machinery.clock.WaitLimit;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// Hands the body of a response from the thread of its channel to a reader that blocks.
final class InboundBody extends InputStream {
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
    private ByteArrayInputStream current = new ByteArrayInputStream(new byte[0]);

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

    private InputStream current() throws IOException {
        try {
            if (current.available() == 0) {
                current = new ByteArrayInputStream(next(readTimeoutNanos));
            }
            return current;
        } catch (InterruptedException _) {
            throw OutboundErrors.canceled();
        }
    }

    @Override
    public int read() throws IOException {
        return current().read();
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        return length == 0 ? 0 : current().read(target, offset, length);
    }

    @Override
    public void close() {
        if (!ended) {
            onClose.run();
        }
    }
}
