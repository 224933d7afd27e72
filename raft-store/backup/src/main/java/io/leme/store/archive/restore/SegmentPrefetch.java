package io.leme.store.archive.restore;

import io.leme.store.archive.bucket.Bucket;
import io.leme.store.archive.format.Pieces;
import io.leme.store.archive.format.SegmentName;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.SequenceInputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/// Fetches the next segments while one is applied, which hides the round trips to S3. They stay
/// compressed until their turn. What does not fit into the memory is left in the open stream. Used
/// by one thread.
final class SegmentPrefetch implements AutoCloseable {
    static final int MAX_REQUESTS = 32;
    private static final int CHUNK_BYTES = 64 << 10;

    private final Bucket bucket;
    private final Iterator<SegmentName> names;
    private final Semaphore freeBytes;
    private final Deque<Download> downloads = new ArrayDeque<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    SegmentPrefetch(Bucket bucket, List<SegmentName> names, int maxBytes) {
        this.bucket = bucket;
        this.names = names.iterator();
        this.freeBytes = new Semaphore(maxBytes);
    }

    /// Gives up the segment before, and returns the bytes of the next, which can be opened once.
    Pieces.Opener next() throws IOException {
        if (!downloads.isEmpty()) {
            downloads.remove().discard();
        }
        while (names.hasNext()
                && downloads.size() < MAX_REQUESTS
                && (downloads.isEmpty() || freeBytes.availablePermits() >= CHUNK_BYTES)) {
            var download = new Download(names.next());
            downloads.add(download);
            threads.execute(download);
        }
        return downloads.element();
    }

    @Override
    public void close() throws IOException {
        threads.shutdownNow();
        threads.close();
        for (Download download : downloads) {
            download.discard();
        }
    }

    private final class Download implements Runnable, Pieces.Opener {
        private final SegmentName name;
        private final CountDownLatch ended = new CountDownLatch(1);
        private final List<InputStream> parts = new ArrayList<>();
        private InputStream rest = InputStream.nullInputStream();
        private int heldBytes;
        private boolean fetched;
        private @Nullable IOException failure;

        Download(SegmentName name) {
            this.name = name;
        }

        @Override
        public void run() {
            try {
                rest = bucket.get(name.toString());
                boolean hasMore = true;
                while (hasMore && freeBytes.tryAcquire(CHUNK_BYTES)) {
                    heldBytes += CHUNK_BYTES;
                    byte[] chunk = rest.readNBytes(CHUNK_BYTES);
                    parts.add(new ByteArrayInputStream(chunk));
                    hasMore = chunk.length == CHUNK_BYTES;
                }
                if (hasMore) {
                    parts.add(rest);
                }
                fetched = true;
            } catch (IOException failed) {
                failure = failed;
            } finally {
                ended.countDown();
            }
        }

        @Override
        public InputStream open(String piece) throws IOException {
            await();
            if (!fetched) {
                throw failure == null ? new IOException("cannot read " + piece) : failure;
            }
            return new SequenceInputStream(Collections.enumeration(parts));
        }

        void discard() throws IOException {
            await();
            freeBytes.release(heldBytes);
            rest.close();
        }

        private void await() throws InterruptedIOException {
            try {
                ended.await();
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while reading " + name);
            }
        }
    }
}
