package io.leme.gateway.http.wire;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Deque;

/// A bounded queue of bytes from one thread to another.
///
/// Threads: any.
public final class BytePipe extends InputStream {
    /// Charged for each chunk beside its bytes, so that tiny chunks are bounded too.
    private static final int CHUNK_BYTES = 32;

    private final int capacityBytes;
    private final Runnable drained;
    private final Deque<byte[]> chunks = new ArrayDeque<>();
    private int position;
    private int heldBytes;
    private boolean finished;

    public BytePipe(int capacityBytes) {
        this(capacityBytes, () -> {});
    }

    /// @param drained called when a full pipe has room again; must not block
    public BytePipe(int capacityBytes, Runnable drained) {
        this.capacityBytes = capacityBytes;
        this.drained = drained;
    }

    /// Adds bytes without waiting. They are dropped if the pipe is finished or closed.
    ///
    /// @return false if the pipe is full now
    public synchronized boolean add(byte[] chunk) {
        if (!finished && chunk.length > 0) {
            chunks.add(chunk);
            heldBytes += chunk.length + CHUNK_BYTES;
            notifyAll();
        }
        return !isFull();
    }

    /// Waits for room, then adds bytes.
    public synchronized void put(byte[] chunk) throws InterruptedIOException {
        while (isFull() && !finished) {
            await();
        }
        boolean _ = add(chunk);
    }

    /// Ends the input after the bytes that were added.
    public synchronized void finish() {
        finished = true;
        notifyAll();
    }

    /// Ends the input at once.
    @Override
    public synchronized void close() {
        chunks.clear();
        release(heldBytes);
        finish();
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public synchronized int read(byte[] target, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        while (chunks.isEmpty()) {
            if (finished) {
                return -1;
            }
            await();
        }
        byte[] first = chunks.getFirst();
        int count = Math.min(length, first.length - position);
        System.arraycopy(first, position, target, offset, count);
        position += count;
        if (position == first.length) {
            position = 0;
            release(chunks.removeFirst().length + CHUNK_BYTES);
        }
        return count;
    }

    private boolean isFull() {
        return heldBytes >= capacityBytes;
    }

    private void release(int bytes) {
        boolean wasFull = isFull();
        heldBytes -= bytes;
        if (wasFull && !isFull()) {
            notifyAll();
            drained.run();
        }
    }

    @SuppressWarnings("WaitNotInLoop") // The callers loop.
    private void await() throws InterruptedIOException {
        try {
            wait();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }
}
