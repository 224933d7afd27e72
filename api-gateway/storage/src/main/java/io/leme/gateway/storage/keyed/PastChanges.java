package io.leme.gateway.storage.keyed;

import io.leme.gateway.storage.ChangeFeed;
import io.leme.gateway.storage.StoredType;
import io.leme.gateway.storage.format.ObjectValues;
import io.leme.machinery.clock.WaitLimit;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.status.ApiErrors;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The changes of a type, from a feed of the key space with previous values. The feed waits for the
/// reader, and values are decoded by the reader's thread.
final class PastChanges implements ChangeFeed {
    /// Progress is requested after this silence, and then at doubling intervals.
    private static final Duration FIRST_SILENCE = Duration.ofMillis(2);

    private static final int QUEUED_REVISIONS = 4;

    private final StoredType type;
    private final ObjectValues values;
    private final BlockingQueue<Received> received = new ArrayBlockingQueue<>(QUEUED_REVISIONS);
    private final KeySpace.Feed feed;
    private volatile @Nullable StorageFailure failure;
    private volatile boolean closed;

    private record Received(long revision, List<KeySpace.KeyChange> changes) {}

    PastChanges(KeySpace keys, StoredType type, ObjectValues values, long after) {
        this.type = type;
        this.values = values;
        // A compaction keeps its own revision, but neither the deletions nor the previous values
        // of that revision. So the feed begins with the one that the reader has already.
        this.feed = keys.feed(type.keyPrefix(), Math.max(0, after - 1), new Receiver());
    }

    @Override
    public @Nullable Revision next(long after, Duration timeout) throws InterruptedException {
        var limit = new WaitLimit(timeout);
        long silence = FIRST_SILENCE.toNanos();
        while (true) {
            StorageFailure ended = failure;
            long left = limit.leftNanos();
            long wait = ended == null ? Math.min(left, silence) : 0;
            Received next = received.poll(wait, TimeUnit.NANOSECONDS);
            if (next != null) {
                if (next.revision > after) {
                    return decode(next);
                }
            } else if (ended != null) {
                throw new StorageErrors(type.resource()).translate(ended, "watch");
            } else if (wait == left) {
                return null;
            } else {
                feed.requestProgress();
                silence *= 2;
            }
        }
    }

    private Revision decode(Received next) {
        return new Revision(
                next.revision,
                next.changes.stream()
                        .filter(each -> type.isObjectKey(each.key()))
                        .map(each -> decode(each, next.revision))
                        .toList());
    }

    private Change decode(KeySpace.KeyChange change, long revision) {
        if (change.before() == null && !change.created()) {
            throw ApiErrors.expired("the previous value of " + change.key() + " is compacted");
        }
        return new Change(
                type.nameOf(change.key()),
                read(change.key(), change.before(), revision),
                read(change.key(), change.after(), revision));
    }

    /// A value that is unreadable now may have been readable then, so the event is not known.
    private @Nullable ApiObject read(String key, byte @Nullable [] value, long revision) {
        ApiObject object = value == null ? null : values.read(key, value, revision).object();
        if (object != null && object.readError() != null) {
            throw ApiErrors.expired("a past value of " + key + " can't be read");
        }
        return object;
    }

    @Override
    public void close() {
        closed = true;
        feed.close();
        received.clear();
    }

    private final class Receiver implements KeySpace.Listener {
        @Override
        public void onRevision(long revision, List<KeySpace.KeyChange> changes)
                throws InterruptedException {
            if (!closed) {
                received.put(new Received(revision, changes));
            }
        }

        @Override
        public void onProgress(long revision) throws InterruptedException {
            onRevision(revision, List.of());
        }

        @Override
        public void onEnd(StorageFailure why) {
            failure = why;
            // Wakes the reader, which skips this.
            boolean _ = received.offer(new Received(0, List.of()));
        }
    }
}
