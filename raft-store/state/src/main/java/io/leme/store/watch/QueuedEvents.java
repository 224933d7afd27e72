package io.leme.store.watch;

import java.util.IdentityHashMap;
import java.util.Objects;

/// Counts the bytes of events in the send queues of all streams. A batch that several queues share
/// counts once. Belongs to the hub's thread.
final class QueuedEvents {
    private final IdentityHashMap<EventBatch, int[]> references = new IdentityHashMap<>();
    private final long maxBytes;
    private long bytes;

    QueuedEvents(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    boolean isFull() {
        return bytes >= maxBytes;
    }

    void retain(EventBatch batch) {
        if (references.computeIfAbsent(batch, _ -> new int[1])[0]++ == 0) {
            bytes += batch.retainedBytes();
        }
    }

    void release(EventBatch batch) {
        if (--Objects.requireNonNull(references.get(batch))[0] == 0) {
            references.remove(batch);
            bytes -= batch.retainedBytes();
        }
    }
}
