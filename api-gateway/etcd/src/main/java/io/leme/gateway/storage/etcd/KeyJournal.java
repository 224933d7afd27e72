package io.leme.gateway.storage.etcd;

import io.leme.client.error.StoreException;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.KeyValue;
import io.leme.client.watch.WatchBatch;
import io.leme.client.watch.WatchEvent;
import io.leme.client.watch.WatchListener;
import io.leme.client.watch.WatchRequest;
import io.leme.client.watch.Watcher;
import io.leme.client.watch.Watches;
import io.leme.gateway.storage.keyed.StorageFailure;
import io.leme.machinery.clock.WaitLimit;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// How the keys of a store differ from their state at one revision. It follows a watch with
/// previous values, and keeps the first value that each key loses. So its size is that of the
/// differences, and it needs no history in the store. A key that has its saved state again is
/// forgotten.
///
/// Threads: any.
public final class KeyJournal implements WatchListener, AutoCloseable {
    /// An entry of the map, and the objects around the key and the value.
    private static final long ENTRY_BYTES = 256;

    private final Predicate<WatchEvent> ignored;
    private final Predicate<ByteSequence> keepsLease;
    private final LongPredicate memory;
    private final Map<ByteSequence, Difference> differences = new HashMap<>();
    private @Nullable Watcher watcher;
    private @Nullable String failure;
    private long revision;
    private long bytes;

    /// @param saved null if the key did not exist
    /// @param createRevision of the key now; 0 if it does not exist
    record Difference(ByteSequence key, @Nullable KeyValue saved, long createRevision) {
        /// Whether the key has an object that was created since. Informers must see it deleted,
        /// also if the saved object has its name.
        boolean hasNewObject() {
            return createRevision != 0
                    && (saved == null || saved.createRevision() != createRevision);
        }

        long bytes() {
            return ENTRY_BYTES + key.size() + (saved == null ? 0 : saved.value().size());
        }
    }

    /// @param ignored the events that begin no difference
    /// @param keepsLease the keys that differ also if only their lease does
    /// @param memory gets the bytes by which the journal has grown or shrunk, and says whether it
    ///   may keep that size
    KeyJournal(
            long revision,
            Predicate<WatchEvent> ignored,
            Predicate<ByteSequence> keepsLease,
            LongPredicate memory) {
        this.keepsLease = keepsLease;
        this.revision = revision;
        this.ignored = ignored;
        this.memory = memory;
    }

    synchronized void follow(Watches watches, KeyRange keys) {
        watcher =
                watches.watch(
                        WatchRequest.of(keys)
                                .withStartRevision(revision + 1)
                                .withPrevious(true)
                                .withOwnStream(true),
                        this);
    }

    /// The number of keys that differ.
    public synchronized int size() {
        return differences.size();
    }

    public synchronized long bytes() {
        return bytes;
    }

    /// Why the saved state can't be restored any more.
    public synchronized Optional<String> failure() {
        return Optional.ofNullable(failure);
    }

    /// Waits for the event of a revision.
    ///
    /// @throws StorageFailure if the journal has failed, or the event does not come in time
    synchronized List<Difference> differencesAt(long atLeast, Duration bound)
            throws InterruptedException {
        var limit = new WaitLimit(bound);
        while (failure == null && revision < atLeast) {
            long left = limit.leftNanos();
            if (left <= 0) {
                throw new StorageFailure(
                        StorageFailure.Kind.UNAVAILABLE, "the store does not report its changes");
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        if (failure != null) {
            throw new StorageFailure(StorageFailure.Kind.BROKEN, failure);
        }
        return List.copyOf(differences.values());
    }

    @Override
    public synchronized void onEvents(WatchBatch batch) {
        for (WatchEvent event : batch.events()) {
            if (failure == null) {
                note(event);
            }
        }
        revision = batch.revision();
        notifyAll();
    }

    private void note(WatchEvent event) {
        KeyValue now = event.kv();
        Difference known = differences.get(now.key());
        if (known == null && ignored.test(event)) {
            return;
        }
        KeyValue saved = known == null ? event.previous() : known.saved();
        if (known == null && saved == null && !event.isCreate()) {
            onCompacted(now.modRevision());
            return;
        }
        boolean exists = event.type() == WatchEvent.Type.PUT;
        boolean same =
                saved == null
                        ? !exists
                        : exists
                                && saved.value().equals(now.value())
                                && (saved.lease() == now.lease() || !keepsLease.test(now.key()));
        Difference next =
                same ? null : new Difference(now.key(), saved, exists ? now.createRevision() : 0);
        differences.compute(now.key(), (_, _) -> next);
        long growth = (next == null ? 0 : next.bytes()) - (known == null ? 0 : known.bytes());
        bytes += growth;
        if (!memory.test(growth) && growth > 0) {
            fail(
                    "the objects that have changed since take more memory than snapshots"
                            + " may have; raise the heap");
        }
    }

    @Override
    public void onCompacted(long compactRevision) {
        fail("the store has compacted revision " + compactRevision + " before it was recorded");
    }

    @Override
    public void onError(StoreException error) {
        fail("the watch of the store has failed: " + error.text());
    }

    @Override
    public void close() {
        fail("it was deleted");
    }

    private synchronized void fail(String why) {
        if (failure == null) {
            failure = why;
            differences.clear();
            var _ = memory.test(-bytes);
            bytes = 0;
            notifyAll();
            if (watcher != null) {
                // Closing may wait for a call of this listener, which needs the lock.
                Thread.startVirtualThread(watcher::close);
            }
        }
    }
}
