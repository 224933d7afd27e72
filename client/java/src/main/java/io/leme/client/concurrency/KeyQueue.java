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
import io.leme.client.kv.PutOptions;
import io.leme.client.kv.RangeOptions;
import io.leme.client.kv.RangeResult;
import io.leme.client.kv.RevisionBounds;
import io.leme.client.kv.Sort;
import io.leme.client.kv.Txn;
import io.leme.client.kv.TxnResult;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.LongFunction;

/// The keys under a prefix, in the order of their creation. Whoever created the oldest holds the
/// lock, or is the leader.
record KeyQueue(Session session, String name) {
    private static final int MAX_ATTEMPTS = 5;

    /// The first page is small, because it usually has only the key that is looked for.
    private static final int FIRST_PAGE_KEYS = 2;

    private static final int PAGE_KEYS = 100;

    KeyQueue {
        requireName(name);
    }

    static void requireName(String name) {
        if (name.isEmpty()) {
            throw new IllegalArgumentException("the name must not be empty");
        }
    }

    /// A key in the queue.
    ///
    /// @param loss happens when the key is released or deleted, or the session is lost
    record Place(ByteSequence key, long createRevision, Loss loss) {
        /// True as long as the key exists and is this one.
        Compare exists() {
            return Compare.createRevision(key, Compare.Relation.EQUAL, createRevision);
        }
    }

    KeyRange keys() {
        return KeyRange.prefix(ByteSequence.utf8(name + "/"));
    }

    /// Whether a key under the prefix is named after its lease, as etcd's clients do it. Other keys
    /// are data, or belong to a queue with a longer name.
    boolean contains(KeyValue kv) {
        String id =
                kv.key().toUtf8().substring(name.length() + 1).replaceFirst("(?<=.)-[0-9]+$", "");
        long lease = kv.lease();
        return lease != 0
                && (id.equals(Long.toHexString(lease))
                        || id.equals(Long.toString(lease, 16))
                        || id.equals(Long.toString(lease)));
    }

    /// The key of the owner.
    Optional<KeyValue> owner() {
        return first(
                Sort.ascending(Sort.Field.CREATE_REVISION),
                0,
                last -> RevisionBounds.atLeast(last + 1),
                options -> kv().range(keys(), options));
    }

    private interface PageReader<X extends Exception> {
        RangeResult read(RangeOptions options) throws X;
    }

    /// The first key of the queue in this order. It reads values too, because etcd 3.7 may leave
    /// out the lease without them.
    ///
    /// @param beyond the keys that follow one of this revision
    private <X extends Exception> Optional<KeyValue> first(
            Sort order, long start, LongFunction<RevisionBounds> beyond, PageReader<X> pages)
            throws X {
        RangeOptions options = RangeOptions.standard().withSort(order).withLimit(FIRST_PAGE_KEYS);
        long last = start;
        while (true) {
            RangeResult page = pages.read(options.withCreateRevisions(beyond.apply(last)));
            Optional<KeyValue> found = page.kvs().stream().filter(this::contains).findFirst();
            if (found.isPresent() || !page.more()) {
                return found;
            }
            last = page.kvs().get(page.kvs().size() - 1).createRevision();
            options = options.withLimit(PAGE_KEYS);
        }
    }

    /// Creates a key, and waits until it is the oldest. Ends at most one request timeout after the
    /// timeout.
    ///
    /// @return empty if that took longer than the timeout
    /// @throws StoreException `LEASE_NOT_FOUND` if the session is lost or the key is deleted
    Optional<Place> enter(ByteSequence value, Duration timeout) throws InterruptedException {
        WaitDeadline turn = WaitDeadline.after(timeout);
        WaitDeadline requests = turn.plus(session.client().requestTimeout());
        session.requireNotLost();
        ByteSequence key = session.keys().next(name);
        Loss loss = session.loss().newPart();
        boolean first = false;
        WaitDeadline cleanUp = turn;
        try {
            Place place = new Place(key, join(key, value, turn), loss);
            first = awaitTurn(place, reportDeletion(place), turn, requests);
            cleanUp = requests;
            return first ? Optional.of(place) : Optional.empty();
        } finally {
            if (!first) {
                loss.report();
                cleanUp.awaitQuietly(session.keys().release(key));
            }
        }
    }

    /// @return the revision at which the key was created
    private long join(ByteSequence key, ByteSequence value, WaitDeadline deadline) {
        PutOptions options = PutOptions.standard().withLease(session.lease());
        Txn create =
                Txn.when(Compare.absent(key))
                        .then(Operation.put(key, value, options))
                        .otherwise(Operation.get(key));
        TxnResult result = repeated(key, create, deadline);
        return result.succeeded()
                ? result.revision()
                : result.range(0).first().orElseThrow().createRevision();
    }

    /// A key that can't be watched counts as lost too, because nobody would learn of its deletion.
    private CompletableFuture<Void> reportDeletion(Place place) {
        KeyEnd end = watch(place.key(), place.createRevision());
        var unusedClose = place.loss().happened().thenRun(end::close);
        var unused =
                end.seen()
                        .whenComplete((seen, failure) -> {
                            place.loss().report();
                            if (failure == null) {
                                session.checkLease();
                                // The key still exists if it was taken from its lease.
                                var unusedRelease = session.keys().release(place.key());
                            }
                        });
        return end.seen();
    }

    private KeyEnd watch(ByteSequence key, long createRevision) {
        return new KeyEnd(
                session.client(), key, kv -> kv.createRevision() == createRevision && contains(kv));
    }

    /// Waits until no older key is left.
    ///
    /// @return false if the time for that is over
    private boolean awaitTurn(
            Place place, CompletableFuture<Void> deleted, WaitDeadline turn, WaitDeadline requests)
            throws InterruptedException {
        while (true) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            Optional<KeyValue> next = predecessor(place, requests);
            session.requireNotLost();
            if (next.isEmpty()) {
                return true;
            }
            if (turn.hasPassed()) {
                return false;
            }
            try (KeyEnd end = watch(next.get().key(), next.get().createRevision())) {
                turn.await(CompletableFuture.anyOf(end.seen(), deleted, place.loss().happened()));
                if (!end.seen().isDone() && place.loss().happened().isDone()) {
                    throw StoreExceptions.leaseNotFound();
                }
            } catch (TimeoutException late) {
                return false;
            }
        }
    }

    /// The newest of the older keys.
    ///
    /// @throws StoreException `LEASE_NOT_FOUND` if the place is lost
    private Optional<KeyValue> predecessor(Place place, WaitDeadline deadline)
            throws InterruptedException {
        return first(
                Sort.descending(Sort.Field.CREATE_REVISION),
                place.createRevision(),
                last -> RevisionBounds.atMost(last - 1),
                options -> {
                    Txn read = Txn.when(place.exists()).then(Operation.range(keys(), options));
                    TxnResult result = deadline.response(kv().txnAsync(read));
                    if (!result.succeeded()) {
                        throw StoreExceptions.leaseNotFound();
                    }
                    return result.range(0);
                });
    }

    /// Tells the holder, and then deletes the key, so that the next one in the queue is the
    /// owner's.
    void leave(Place place) {
        place.loss().reportAndWait();
        WaitDeadline.after(session.client().requestTimeout())
                .awaitQuietly(session.keys().release(place.key()));
    }

    private Kv kv() {
        return session.client().kv();
    }

    /// Sends the creation of a key again if its response was lost. It may be applied twice, because
    /// no other caller uses the key. An interrupt does not stop it, so that its outcome is known.
    private TxnResult repeated(ByteSequence key, Txn create, WaitDeadline deadline) {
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
                    if (!unknown || attempt == MAX_ATTEMPTS || deadline.hasPassed()) {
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
}
