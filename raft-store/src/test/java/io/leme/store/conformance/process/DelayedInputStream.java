package io.leme.store.conformance.process;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/// Returns the bytes of a stream, and its end, a fixed time after they arrived. A virtual thread
/// reads ahead, so the delay limits the throughput only when the queue of chunks is full.
final class DelayedInputStream extends InputStream {
    private static final int CHUNK_BYTES = 16 * 1024;
    private static final int MAX_CHUNKS = 4096;

    /// @param bytes none at the end of the stream
    private record Chunk(long dueNanos, ByteArrayInputStream bytes) {}

    private final InputStream source;
    private final Duration delay;
    private final BlockingQueue<Chunk> chunks = new ArrayBlockingQueue<>(MAX_CHUNKS);
    private final Thread reader;
    private ByteArrayInputStream current = new ByteArrayInputStream(new byte[0]);
    private boolean ended;

    DelayedInputStream(InputStream source, Duration delay) {
        this.source = source;
        this.delay = delay;
        this.reader = Thread.ofVirtual().start(this::readAhead);
    }

    @Override
    public int read() throws IOException {
        return dueBytes().read();
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        return dueBytes().read(buffer, offset, length);
    }

    private ByteArrayInputStream dueBytes() throws InterruptedIOException {
        if (current.available() == 0 && !ended) {
            try {
                Chunk next = chunks.take();
                Thread.sleep(Duration.ofNanos(next.dueNanos() - System.nanoTime()));
                current = next.bytes();
                ended = current.available() == 0;
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException();
            }
        }
        return current;
    }

    private void readAhead() {
        byte[] buffer = new byte[CHUNK_BYTES];
        try {
            int read;
            do {
                read = readOrEnd(buffer);
                var bytes = new ByteArrayInputStream(Arrays.copyOf(buffer, read));
                chunks.put(new Chunk(System.nanoTime() + delay.toNanos(), bytes));
            } while (read > 0);
        } catch (InterruptedException closed) {
            // Nobody reads any more.
        }
    }

    /// Returns 0 if the source has ended or failed.
    private int readOrEnd(byte[] buffer) {
        try {
            return Math.max(0, source.read(buffer));
        } catch (IOException failure) {
            return 0;
        }
    }

    @Override
    public void close() throws IOException {
        reader.interrupt();
        source.close();
    }
}
