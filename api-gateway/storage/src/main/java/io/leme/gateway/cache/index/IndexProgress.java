package io.leme.gateway.cache.index;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// How far an index has come. It is written with every change.
///
/// Threads: the lock of its [TypeIndex] guards changes; any thread reads.
@SuppressWarnings("NonAtomicVolatileUpdate")
final class IndexProgress {
    private static final int NUMBERS = 5;

    /// It has every change up to this revision.
    volatile long revision;

    /// It does not answer for revisions before this one.
    volatile long oldest;

    volatile long objects;
    volatile long unreadable;

    /// The keys that the scan has yet to read; -1 before it has begun.
    volatile long remaining = -1;

    /// Whether the scan's last chunk is in the database. Readers must check this and not
    /// `remaining`, which becomes 0 before the write of that chunk has finished.
    volatile boolean complete;

    /// The sum of `objects` and `remaining` after the last chunk. Within a chunk only `objects`
    /// moves.
    private volatile long expected;

    /// The path at which the scan goes on.
    volatile String position = "";

    /// The path of the last change; empty if there was none.
    volatile String changed = "";

    static IndexProgress decode(byte[] value) {
        ByteBuffer in = ByteBuffer.wrap(value);
        var progress = new IndexProgress();
        progress.revision = in.getLong();
        progress.oldest = in.getLong();
        progress.objects = in.getLong();
        progress.unreadable = in.getLong();
        progress.setRemaining(in.getLong());
        progress.complete = progress.remaining == 0;
        byte[] position = new byte[in.getInt()];
        in.get(position);
        progress.position = IndexKeys.text(position, 0);
        progress.changed = IndexKeys.text(value, in.position());
        return progress;
    }

    /// Must be called after the objects of a chunk have been counted.
    void setRemaining(long keys) {
        expected = objects + keys;
        remaining = keys;
    }

    /// Derives the remaining keys from `expected`, so that the total is stable during a chunk.
    IndexedObjects.Status status() {
        boolean done = complete;
        long unread = remaining;
        long indexed = objects;
        long left = unread < 0 ? unread : Math.max(1, expected - indexed);
        return new IndexedObjects.Status(indexed, done ? 0 : left, unreadable, oldest);
    }

    byte[] encode() {
        byte[] next = position.getBytes(StandardCharsets.UTF_8);
        byte[] last = changed.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(NUMBERS * Long.BYTES + Integer.BYTES + next.length + last.length)
                .putLong(revision)
                .putLong(oldest)
                .putLong(objects)
                .putLong(unreadable)
                .putLong(remaining)
                .putInt(next.length)
                .put(next)
                .put(last)
                .array();
    }

    void count(int addedObjects, int addedUnreadable) {
        objects += addedObjects;
        unreadable += addedUnreadable;
    }
}
