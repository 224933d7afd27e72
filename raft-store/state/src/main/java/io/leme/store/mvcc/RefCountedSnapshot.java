package io.leme.store.mvcc;

import java.util.concurrent.atomic.AtomicInteger;

/// A [KeySpaceSnapshot] with a reference count. References are held by the publisher for the latest
/// snapshot, by every open view, and by every running read. The last release closes the snapshot.
///
/// Threads: any.
final class RefCountedSnapshot {
    private final KeySpaceSnapshot snapshot;
    private final AtomicInteger references = new AtomicInteger(1);

    /// Starts with one reference, which belongs to the caller.
    RefCountedSnapshot(KeySpaceSnapshot snapshot) {
        this.snapshot = snapshot;
    }

    /// May only be used while holding a reference.
    KeySpaceSnapshot snapshot() {
        return snapshot;
    }

    /// Takes a reference; returns false if the snapshot is already closed.
    boolean retain() {
        int now = references.get();
        while (now > 0) {
            int seen = references.compareAndExchange(now, now + 1);
            if (seen == now) {
                return true;
            }
            now = seen;
        }
        return false;
    }

    void release() {
        if (references.decrementAndGet() == 0) {
            snapshot.close();
        }
    }
}
