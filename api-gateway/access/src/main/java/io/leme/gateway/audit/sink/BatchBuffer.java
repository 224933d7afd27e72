package io.leme.gateway.audit.sink;

import io.leme.gateway.config.AuditSettings;
import io.leme.machinery.memory.MemoryBudget;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/// Holds events until their batch is full or has waited long enough. Its memory includes the
/// batches that are being written, and counts as resident in the gateway's budget.
///
/// Threads: any may add and release; one takes.
final class BatchBuffer {
    /// The buffer takes at most the budget divided by this.
    private static final int SHARE_DIVISOR = 32;

    /// A batch takes at most the buffer divided by this, so that events have room while it is sent.
    private static final int BATCH_DIVISOR = 8;

    /// The headers of an event's array and of its entry.
    private static final int ENTRY_BYTES = 64;

    private final LongSupplier nanoTime;
    private final AuditSettings.Mode.Batch settings;
    private final MemoryBudget memory;
    private final long maxBytes;
    private final long maxBatchBytes;
    private final Optional<BatchThrottle> throttle;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Queue<Entry> queue = new ArrayDeque<>();
    private long queuedBytes;
    private long heldBytes;
    private boolean closed;

    @SuppressWarnings("ArrayRecordComponent") // Entries are never compared.
    private record Entry(byte[] event, long addedNanos) {}

    BatchBuffer(
            AuditSettings.Mode.Batch settings,
            long maxBatchBytes,
            MemoryBudget memory,
            LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.settings = settings;
        this.memory = memory;
        this.maxBytes = memory.totalBytes() / SHARE_DIVISOR;
        this.maxBatchBytes = Math.min(maxBatchBytes, maxBytes / BATCH_DIVISOR);
        this.throttle =
                settings.throttle().map(each -> new BatchThrottle(each, nanoTime.getAsLong()));
    }

    /// @return false if the buffer is full or closed
    boolean add(byte[] event) {
        lock.lock();
        try {
            long bytes = (long) event.length + ENTRY_BYTES;
            if (closed || queue.size() >= settings.bufferEvents() || heldBytes + bytes > maxBytes) {
                return false;
            }
            boolean wasDue = hasFullBatch();
            queue.add(new Entry(event, nanoTime.getAsLong()));
            queuedBytes += event.length;
            hold(bytes);
            if (queue.size() == 1 || (!wasDue && hasFullBatch())) {
                changed.signal();
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    private boolean hasFullBatch() {
        return queue.size() >= Math.min(settings.maxEvents(), settings.bufferEvents())
                || queuedBytes + (long) queue.size() * ENTRY_BYTES >= maxBatchBytes;
    }

    private void hold(long bytes) {
        heldBytes += bytes;
        memory.addResident(bytes);
    }

    /// Waits for the next batch, which has to be [released][#release]. Once the buffer is closed,
    /// nothing waits, and the empty batch is the last.
    List<byte[]> take() throws InterruptedException {
        lock.lock();
        try {
            while (!closed && queue.isEmpty()) {
                changed.await();
            }
            long left =
                    queue.isEmpty()
                            ? 0
                            : settings.maxWait().toNanos()
                                    - (nanoTime.getAsLong() - queue.element().addedNanos());
            while (!closed && left > 0 && !hasFullBatch()) {
                left = changed.awaitNanos(left);
            }
            left = throttle.map(each -> each.reserve(nanoTime.getAsLong())).orElse(0L);
            while (!closed && left > 0) {
                left = changed.awaitNanos(left);
            }
            return remove(settings.maxEvents(), maxBatchBytes);
        } finally {
            lock.unlock();
        }
    }

    private List<byte[]> remove(int mostEvents, long mostBytes) {
        List<byte[]> batch = new ArrayList<>();
        long bytes = 0;
        while (!queue.isEmpty()
                && batch.size() < mostEvents
                && (batch.isEmpty() || bytes + queue.element().event().length <= mostBytes)) {
            batch.add(queue.remove().event());
            bytes += batch.getLast().length;
        }
        queuedBytes -= bytes;
        return batch;
    }

    /// Frees the memory of a batch that is written or lost.
    void release(List<byte[]> batch) {
        lock.lock();
        try {
            batch.forEach(event -> hold(-((long) event.length + ENTRY_BYTES)));
        } finally {
            lock.unlock();
        }
    }

    /// Refuses further events.
    void close() {
        lock.lock();
        try {
            closed = true;
            changed.signal();
        } finally {
            lock.unlock();
        }
    }

    /// Drops the events that nobody has taken, and returns their number.
    int discard() {
        lock.lock();
        try {
            List<byte[]> rest = remove(Integer.MAX_VALUE, Long.MAX_VALUE);
            release(rest);
            return rest.size();
        } finally {
            lock.unlock();
        }
    }

    /// A token bucket for batches.
    ///
    /// Threads: one.
    static final class BatchThrottle {
        private static final double NANOS_PER_SECOND = 1e9;

        private final AuditSettings.Throttle limit;
        private double tokens;
        private long filledNanos;

        BatchThrottle(AuditSettings.Throttle limit, long nowNanos) {
            this.limit = limit;
            this.tokens = limit.burst();
            this.filledNanos = nowNanos;
        }

        /// Takes a token, and returns the nanoseconds until it is due.
        long reserve(long nowNanos) {
            double earned = (nowNanos - filledNanos) / NANOS_PER_SECOND * limit.batchesPerSecond();
            tokens = Math.min(limit.burst(), tokens + earned) - 1;
            filledNanos = nowNanos;
            return (long) Math.max(0, -tokens / limit.batchesPerSecond() * NANOS_PER_SECOND);
        }
    }
}
