package io.leme.store.follow;

import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.wire.rpc.WatchResponse;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/// Queues the responses of the watch: in memory while they are few, and otherwise in a file. So the
/// source never has a slow watcher, which it would cancel at a compaction, however long a snapshot
/// takes to import. Thread-safe.
final class SpillQueue implements AutoCloseable {
    private static final long MAX_FILE_BYTES = 16L << 30;

    private final Path path;
    private final long maxMemoryBytes;
    private final Queue<WatchResponse> memory = new ArrayDeque<>();
    private final RandomAccessFile file;
    private final Semaphore arrivals = new Semaphore(0);
    private long memoryBytes;
    private long readOffset;
    private volatile long writeOffset;
    private @Nullable RuntimeException failure;

    SpillQueue(Path path, long maxMemoryBytes) throws IOException {
        this.path = path;
        this.maxMemoryBytes = maxMemoryBytes;
        this.file = new RandomAccessFile(path.toFile(), "rw");
    }

    synchronized void add(WatchResponse response) {
        if (failure != null) {
            return;
        }
        if (writeOffset == 0 && memoryBytes < maxMemoryBytes) {
            memory.add(response);
            memoryBytes += response.getSerializedSize();
        } else {
            spill(response.toByteArray());
        }
        arrivals.release();
    }

    private void spill(byte[] bytes) {
        try {
            if (writeOffset > MAX_FILE_BYTES
                    || path.toFile().getUsableSpace() < SourceSnapshot.SPARE_DISK_BYTES) {
                throw new IOException("no room");
            }
            file.seek(writeOffset);
            file.writeInt(bytes.length);
            file.write(bytes);
            writeOffset = file.getFilePointer();
        } catch (IOException full) {
            end(
                    new FollowException(
                            "cannot buffer the events of the source: " + full.getMessage()));
        }
    }

    /// Makes [#take] throw, after the responses that are queued. The first cause counts.
    synchronized void end(RuntimeException cause) {
        if (failure == null) {
            failure = cause;
            arrivals.release();
        }
    }

    synchronized void requireOpen() {
        if (failure != null) {
            throw failure;
        }
    }

    boolean hasSpilled() {
        return writeOffset > 0;
    }

    synchronized boolean isEmpty() {
        return memory.isEmpty() && writeOffset == 0;
    }

    WatchResponse take() throws IOException {
        if (!arrivals.tryAcquire()) {
            try {
                arrivals.acquire();
            } catch (InterruptedException _) {
                throw Waits.stopped();
            }
        }
        return next();
    }

    private synchronized WatchResponse next() throws IOException {
        if (isEmpty()) {
            arrivals.release();
            throw Objects.requireNonNull(failure);
        }
        if (!memory.isEmpty()) {
            memoryBytes -= memory.element().getSerializedSize();
            return memory.remove();
        }
        file.seek(readOffset);
        byte[] bytes = new byte[file.readInt()];
        file.readFully(bytes);
        readOffset += Integer.BYTES + bytes.length;
        if (readOffset == writeOffset) {
            readOffset = 0;
            writeOffset = 0;
            file.setLength(0);
        }
        return WatchResponse.parseFrom(bytes);
    }

    @Override
    public synchronized void close() throws IOException {
        end(new StoreErrorException(StoreError.STOPPED));
        file.close();
        Files.deleteIfExists(path);
    }
}
