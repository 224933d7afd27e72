package io.leme.store.watch;

import java.util.IdentityHashMap;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Counts the bytes of events in the send queues of all streams, or of one connection. A batch that
/// several queues share counts once. Belongs to the hub's thread.
final class QueuedEvents {
    private final IdentityHashMap<EventBatch, int[]> references = new IdentityHashMap<>(2);
    private final long maxBytes;
    private final @Nullable QueuedEvents all;
    private long bytes;

    QueuedEvents(long maxBytes) {
        this(maxBytes, null);
    }

    private QueuedEvents(long maxBytes, @Nullable QueuedEvents all) {
        this.maxBytes = maxBytes;
        this.all = all;
    }

    /// Returns a counter for a new connection. The counter is full when its bytes reach the free
    /// bytes of the total limit.
    QueuedEvents share() {
        return new QueuedEvents(maxBytes, this);
    }

    boolean isFull() {
        return bytes >= maxBytes - (all == null ? 0 : all.bytes);
    }

    void retain(EventBatch batch) {
        if (references.computeIfAbsent(batch, _ -> new int[1])[0]++ == 0) {
            bytes += batch.retainedBytes();
            if (all != null) {
                all.retain(batch);
            }
        }
    }

    void release(EventBatch batch) {
        if (--Objects.requireNonNull(references.get(batch))[0] == 0) {
            references.remove(batch);
            bytes -= batch.retainedBytes();
            if (all != null) {
                all.release(batch);
            }
        }
    }
}
