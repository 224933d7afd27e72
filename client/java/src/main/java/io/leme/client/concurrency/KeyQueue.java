package io.leme.client.concurrency;

import io.leme.client.error.ErrorFamily;
import io.leme.client.error.StoreException;
import io.leme.client.grpc.channel.StoreExceptions;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.Compare;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.KeyValue;
import io.leme.client.kv.Kv;
import io.leme.client.kv.Operation;
import io.leme.client.kv.Projection;
import io.leme.client.kv.PutOptions;
import io.leme.client.kv.RangeOptions;
import io.leme.client.kv.RangeResult;
import io.leme.client.kv.RevisionBounds;
import io.leme.client.kv.Sort;
import io.leme.client.kv.Txn;
import io.leme.client.kv.TxnResult;
import io.leme.client.watch.WatchBatch;
import io.leme.client.watch.WatchEvent;
import io.leme.client.watch.WatchListener;
import io.leme.client.watch.WatchRequest;
import io.leme.client.watch.Watcher;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// The keys under a prefix, in the order of their creation. Whoever created the oldest holds the
/// lock, or is the leader.
record KeyQueue(Session session, String name) {
    /// Longer than any program runs.
    static final Duration NO_TIMEOUT = Duration.ofDays(36_500);

    private static final int MAX_ATTEMPTS = 5;
    private static final RangeOptions OLDEST =
            RangeOptions.standard()
                    .withSort(Sort.ascending(Sort.Field.CREATE_REVISION))
                    .withLimit(1);
    private static final RangeOptions NEWEST_KEY =
            RangeOptions.standard()
                    .withSort(Sort.descending(Sort.Field.CREATE_REVISION))
                    .withLimit(1)
                    .withProjection(Projection.KEYS_ONLY);

    KeyQueue {
        if (name.isEmpty()) {
            throw new IllegalArgumentException("the name must not be empty");
        }
    }

    /// A key in the queue.
    record Place(ByteSequence key, long createRevision) {
        /// True as long as the key exists and is this one.
        Compare exists() {
            return Compare.createRevision(key, Compare.Relation.EQUAL, createRevision);
        }
    }

    KeyRange keys() {
        return KeyRange.prefix(ByteSequence.utf8(name + "/"));
    }

    /// The key of the owner.
    Optional<KeyValue> owner() {
        return kv().range(keys(), OLDEST).first();
    }

    /// Creates a key, and waits until it is the oldest.
    ///
    /// @return empty if that took longer than the timeout
    /// @throws StoreException `LEASE_NOT_FOUND` if the session is lost
    Optional<Place> enter(ByteSequence value, Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        session.requireNotLost();
        ByteSequence key = session.keys().next(name);
        boolean first = false;
        try {
            Place place = join(key, value);
            first = awaitTurn(place, deadline);
            return first ? Optional.of(place) : Optional.empty();
        } finally {
            if (!first) {
                session.keys().release(key);
            }
        }
    }

    private Place join(ByteSequence key, ByteSequence value) {
        PutOptions options = PutOptions.standard().withLease(session.lease());
        Txn create =
                Txn.when(Compare.absent(key))
                        .then(Operation.put(key, value, options))
                        .otherwise(Operation.get(key));
        TxnResult result = repeated(key, create);
        return new Place(
                key,
                result.succeeded()
                        ? result.revision()
                        : result.range(0).first().orElseThrow().createRevision());
    }

    /// Waits until no older key is left.
    ///
    /// @return false if the deadline has passed
    private boolean awaitTurn(Place place, long deadlineNanos) throws InterruptedException {
        RangeOptions before =
                NEWEST_KEY.withCreateRevisions(RevisionBounds.atMost(place.createRevision() - 1));
        while (true) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            RangeResult older = kv().range(keys(), before);
            Optional<KeyValue> next = older.first();
            if (next.isEmpty()) {
                requireOwn(place);
                return true;
            }
            if (!awaitDeletion(next.get().key(), older.revision() + 1, deadlineNanos)) {
                return false;
            }
        }
    }

    private void requireOwn(Place place) {
        if (!kv().txn(Txn.when(place.exists())).succeeded()) {
            throw StoreExceptions.leaseNotFound();
        }
        session.requireNotLost();
    }

    private boolean awaitDeletion(ByteSequence key, long revision, long deadlineNanos)
            throws InterruptedException {
        var deletion = new Deletion();
        CompletableFuture<Object> ended = CompletableFuture.anyOf(deletion.seen(), session.lost());
        WatchRequest request = WatchRequest.of(KeyRange.single(key)).withStartRevision(revision);
        try (Watcher watcher = session.client().watches().watch(request, deletion)) {
            ended.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException late) {
            return false;
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof StoreException refused) {
                throw refused;
            }
            throw new IllegalStateException("unexpected exception in the client", failure);
        }
        session.requireNotLost();
        return true;
    }

    /// Deletes the key, so that the next one in the queue is the owner's.
    void leave(Place place) {
        session.keys().release(place.key());
    }

    private Kv kv() {
        return session.client().kv();
    }

    /// Sends the creation of a key again if its response was lost. It may be applied twice, because
    /// no other caller uses the key. An interrupt does not stop it, so that its outcome is known.
    private TxnResult repeated(ByteSequence key, Txn create) {
        boolean interrupted = false;
        try {
            for (int attempt = 1; ; attempt++) {
                interrupted |= Thread.interrupted();
                try {
                    return kv().txn(create);
                } catch (StoreException failure) {
                    boolean unknown = failure.family() == ErrorFamily.UNKNOWN_OUTCOME;
                    if (unknown) {
                        session.keys().expectLateCreation();
                    } else if (attempt == 1) {
                        session.keys().forget(key);
                    }
                    if (!unknown || attempt == MAX_ATTEMPTS) {
                        throw failure;
                    }
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /// Waits for the deletion of the watched key.
    static final class Deletion implements WatchListener {
        private final CompletableFuture<Void> seen = new CompletableFuture<>();

        /// Completes when the key may have been deleted.
        CompletableFuture<Void> seen() {
            return seen;
        }

        @Override
        public void onEvents(WatchBatch batch) {
            if (batch.events().stream().anyMatch(event -> event.type() == WatchEvent.Type.DELETE)) {
                seen.complete(null);
            }
        }

        /// The deletion may be among the compacted events.
        @Override
        public void onCompacted(long compactRevision) {
            seen.complete(null);
        }

        @Override
        public void onError(StoreException error) {
            seen.completeExceptionally(error);
        }
    }
}
