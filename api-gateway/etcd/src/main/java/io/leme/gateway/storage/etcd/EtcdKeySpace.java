package io.leme.gateway.storage.etcd;

import io.leme.client.LemeClient;
import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.client.kv.Author;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.Compare;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.KeyValue;
import io.leme.client.kv.Operation;
import io.leme.client.kv.PutOptions;
import io.leme.client.kv.RangeOptions;
import io.leme.client.kv.RangeResult;
import io.leme.client.kv.Txn;
import io.leme.client.kv.TxnResult;
import io.leme.client.watch.WatchBatch;
import io.leme.client.watch.WatchEvent;
import io.leme.client.watch.WatchListener;
import io.leme.client.watch.WatchRequest;
import io.leme.client.watch.Watcher;
import io.leme.gateway.storage.WriteAuthor;
import io.leme.gateway.storage.keyed.KeySpace;
import io.leme.gateway.storage.keyed.StorageFailure;
import io.leme.machinery.meta.WriteGuard;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A key space in a store with etcd's v3 API.
///
/// A conditional write is one transaction: it compares the key's modRevision, then writes, else
/// reads. A write conflict therefore returns the newer state without a second round trip.
public final class EtcdKeySpace implements KeySpace {
    private static final Logger LOG = LoggerFactory.getLogger(EtcdKeySpace.class);
    private static final Duration LINEAGE_WAIT = Duration.ofSeconds(5);

    private final LemeClient client;
    private final OutageLog outages;
    private final LongSupplier nanoTime;
    private final ProgressSupport progress;
    private final @Nullable SharedLeases leases;

    public EtcdKeySpace(LemeClient client, LongSupplier nanoTime) {
        this(
                client,
                new ProgressSupport(client.maintenance(), nanoTime, ProgressSupport.FIRST_WAIT),
                new OutageLog(LOG::info),
                null,
                nanoTime);
    }

    private EtcdKeySpace(
            LemeClient client,
            ProgressSupport progress,
            OutageLog outages,
            @Nullable SharedLeases leases,
            LongSupplier nanoTime) {
        this.client = client;
        this.nanoTime = nanoTime;
        this.progress = progress;
        this.outages = outages;
        this.leases = leases;
    }

    /// The same keys, of which those that are written expire.
    ///
    /// @param reuse how long further keys get the lease of an earlier one
    public EtcdKeySpace expiring(Duration ttl, Duration reuse) {
        return new EtcdKeySpace(
                client,
                progress,
                outages,
                new SharedLeases(
                        seconds -> client.leases().grant(seconds).id(), nanoTime, ttl, reuse),
                nanoTime);
    }

    @Override
    public boolean supportsProgress() {
        return progress.isReliable();
    }

    @Override
    public Found read(String key) {
        return found(call(() -> client.kv().get(ByteSequence.utf8(key))));
    }

    @Override
    public Found range(String from, String to, long limit, long revision) {
        KeyRange keys = KeyRange.between(ByteSequence.utf8(from), ByteSequence.utf8(to));
        RangeOptions options = RangeOptions.standard().withLimit(limit).withRevision(revision);
        return found(call(() -> client.kv().range(keys, options)));
    }

    @Override
    public List<Entry> readAll(List<String> keys, long revision) {
        RangeOptions options = RangeOptions.standard().withRevision(revision);
        Operation[] gets =
                keys.stream()
                        .map(key ->
                                Operation.range(KeyRange.single(ByteSequence.utf8(key)), options))
                        .toArray(Operation[]::new);
        TxnResult result = call(() -> client.kv().txn(Txn.of(gets)));
        return IntStream.range(0, gets.length)
                .mapToObj(result::range)
                .flatMap(each -> each.first().stream())
                .map(EtcdKeySpace::entry)
                .toList();
    }

    @Override
    public boolean continues(String prefix, String lineage, long revision) {
        KeyRange key = KeyRange.single(ByteSequence.utf8(prefix));
        try {
            return client.watches()
                    .continues(key, lineage, revision)
                    .orTimeout(LINEAGE_WAIT.toNanos(), TimeUnit.NANOSECONDS)
                    .join();
        } catch (CompletionException failure) {
            throw new StorageFailure(
                    StorageFailure.Kind.UNAVAILABLE, "the store has not sent its lineage", failure);
        }
    }

    @Override
    public Attempt put(String key, byte[] value, long expected, List<WriteGuard> guards) {
        ByteSequence bytes = ByteSequence.utf8(key);
        ByteSequence content = ByteSequence.wrap(value);
        return leases == null
                ? attempt(bytes, expected, guards, Operation.put(bytes, content))
                : leased(
                        leases,
                        options ->
                                attempt(
                                        bytes,
                                        expected,
                                        guards,
                                        Operation.put(bytes, content, options)));
    }

    /// Repeats a write once if its lease is gone, in which case it has changed nothing.
    private static Attempt leased(SharedLeases leases, Function<PutOptions, Attempt> write) {
        long lease = call(leases::next);
        try {
            return write.apply(PutOptions.standard().withLease(lease));
        } catch (StorageFailure failure) {
            if (!(failure.getCause() instanceof StoreException cause
                    && cause.is(ErrorReason.LEASE_NOT_FOUND))) {
                throw failure;
            }
            leases.forget(lease);
            return write.apply(PutOptions.standard().withLease(call(leases::next)));
        }
    }

    @Override
    public Creation create(String key, byte[] value, Version other, List<WriteGuard> guards) {
        ByteSequence bytes = ByteSequence.utf8(key);
        ByteSequence otherKey = ByteSequence.utf8(other.key());
        Txn txn =
                when(
                                guards,
                                Compare.absent(bytes),
                                Compare.unchangedSince(otherKey, other.modRevision()))
                        .then(Operation.put(bytes, ByteSequence.wrap(value)))
                        .otherwise(Operation.get(bytes), Operation.get(otherKey));
        TxnResult result = call(() -> client.kv().txn(txn, author()));
        if (result.succeeded()) {
            return new Creation.Done(result.revision());
        }
        return result.range(0)
                .first()
                .<Creation>map(current -> new Creation.Exists(entry(current)))
                .orElseGet(() ->
                        new Creation.Outdated(result.range(1).first().map(EtcdKeySpace::entry)));
    }

    @Override
    public Attempt delete(String key, long expected, List<WriteGuard> guards) {
        ByteSequence bytes = ByteSequence.utf8(key);
        return attempt(bytes, expected, guards, Operation.delete(bytes));
    }

    @Override
    public Feed feed(String prefix, long after, Listener listener) {
        WatchRequest request =
                WatchRequest.of(KeyRange.prefix(ByteSequence.utf8(prefix)))
                        .withStartRevision(after + 1)
                        .withPrevious(listener.needsPreviousValues())
                        .withProgressNotify(true)
                        .withOwnStream(true);
        var connected = new AtomicBoolean(true);
        Watcher watcher =
                client.watches().watch(request, new FeedListener(listener, outages, connected));
        return new EtcdFeed(watcher, progress, connected);
    }

    private Attempt attempt(
            ByteSequence key, long expected, List<WriteGuard> guards, Operation write) {
        Txn txn =
                when(guards, Compare.unchangedSince(key, expected))
                        .then(write)
                        .otherwise(Operation.get(key));
        TxnResult result = call(() -> client.kv().txn(txn, author()));
        return result.succeeded()
                ? new Attempt.Done(result.revision())
                : new Attempt.Lost(result.range(0).first().map(EtcdKeySpace::entry));
    }

    /// The author of this thread's writes.
    static Author author() {
        WriteAuthor author = WriteAuthor.current();
        return new Author(
                author.user(),
                author.client(),
                author.verb(),
                author.auditId(),
                author.impersonator());
    }

    private static Txn when(List<WriteGuard> guards, Compare... own) {
        Compare[] all = Arrays.copyOf(own, own.length + guards.size());
        for (int i = 0; i < guards.size(); i++) {
            all[own.length + i] = compare(guards.get(i));
        }
        return Txn.when(all);
    }

    private static Compare compare(WriteGuard guard) {
        ByteSequence key = ByteSequence.utf8(guard.key());
        return switch (guard.relation()) {
            case EQUAL -> Compare.unchangedSince(key, guard.revision());
            case AT_MOST -> Compare.modRevision(key, Compare.Relation.LESS, guard.revision() + 1);
        };
    }

    private static Found found(RangeResult result) {
        return new Found(
                result.revision(),
                result.kvs().stream().map(EtcdKeySpace::entry).toList(),
                result.count());
    }

    private static Entry entry(KeyValue kv) {
        return new Entry(kv.key().toUtf8(), kv.value().array(), kv.modRevision());
    }

    static <T> T call(Supplier<T> action) {
        try {
            return action.get();
        } catch (StoreException failure) {
            throw translate(failure);
        }
    }

    /// Converts a failure of the client.
    static StorageFailure translate(StoreException failure) {
        StorageFailure.Kind kind =
                switch (failure.family()) {
                    case NOT_NOW ->
                            failure.code() == ErrorCode.RESOURCE_EXHAUSTED
                                            && !failure.is(ErrorReason.NO_SPACE)
                                    ? StorageFailure.Kind.OVERLOADED
                                    : StorageFailure.Kind.UNAVAILABLE;
                    case UNKNOWN_OUTCOME -> StorageFailure.Kind.UNKNOWN_OUTCOME;
                    case BROKEN -> StorageFailure.Kind.BROKEN;
                    case REJECTED -> rejected(failure.reason());
                };
        return new StorageFailure(kind, failure.text(), failure);
    }

    private static StorageFailure.Kind rejected(ErrorReason reason) {
        if (reason == ErrorReason.COMPACTED) {
            return StorageFailure.Kind.COMPACTED;
        }
        if (reason == ErrorReason.FUTURE_REVISION) {
            return StorageFailure.Kind.FUTURE_REVISION;
        }
        return reason == ErrorReason.REQUEST_TOO_LARGE
                ? StorageFailure.Kind.TOO_LARGE
                : StorageFailure.Kind.BROKEN;
    }

    /// A feed of a key space, backed by a watcher of the store's client.
    ///
    /// @param watcher resumes automatically after a broken connection
    /// @param progress whether progress requests to the store are reliable
    record EtcdFeed(Watcher watcher, ProgressSupport progress, AtomicBoolean connected)
            implements KeySpace.Feed {
        @Override
        public boolean isConnected() {
            return connected.get();
        }

        @Override
        public String lineage() {
            return watcher.lineage();
        }

        @Override
        public void requestProgress() {
            if (progress.isReliable()) {
                watcher.requestProgress();
            }
        }

        @Override
        public void close() {
            watcher.close();
        }
    }

    /// Forwards the events of a watcher to the listener of a feed.
    ///
    /// Threads: the client makes one call at a time. While the listener waits for room in its
    /// buffer, the client reads nothing more from this feed's stream.
    private record FeedListener(
            KeySpace.Listener listener, OutageLog outages, AtomicBoolean connected)
            implements WatchListener {

        @Override
        public void onEvents(WatchBatch batch) {
            try {
                forward(batch.events());
            } catch (InterruptedException stopped) {
                interrupted(stopped);
            }
        }

        @Override
        public void onProgress(long revision) {
            try {
                listener.onProgress(revision);
            } catch (InterruptedException stopped) {
                interrupted(stopped);
            }
        }

        @Override
        public void onCompacted(long compactRevision) {
            listener.onEnd(
                    new StorageFailure(
                            StorageFailure.Kind.COMPACTED, "compacted up to " + compactRevision));
        }

        @Override
        public void onError(StoreException error) {
            listener.onEnd(EtcdKeySpace.translate(error));
        }

        @Override
        public void onDisconnected(StoreException cause) {
            connected.set(false);
            outages.onInterrupted(this, cause.text());
        }

        @Override
        public void onResumed() {
            connected.set(true);
            outages.onResumed(this);
        }

        @Override
        public void onClosed() {
            outages.forget(this);
        }

        private void forward(List<WatchEvent> events) throws InterruptedException {
            int next = 0;
            while (next < events.size()) {
                long revision = events.get(next).kv().modRevision();
                List<KeySpace.KeyChange> changes = new ArrayList<>(1);
                while (next < events.size() && events.get(next).kv().modRevision() == revision) {
                    changes.add(changeOf(events.get(next++)));
                }
                listener.onRevision(revision, changes);
            }
        }

        private static KeySpace.KeyChange changeOf(WatchEvent event) {
            KeyValue kv = event.kv();
            KeyValue previous = event.previous();
            byte[] before = previous == null ? null : previous.value().array();
            byte[] after = event.type() == WatchEvent.Type.PUT ? kv.value().array() : null;
            return new KeySpace.KeyChange(
                    kv.key().toUtf8(), before, after, after != null && kv.version() == 1);
        }

        private void interrupted(InterruptedException cause) {
            Thread.currentThread().interrupt();
            listener.onEnd(
                    new StorageFailure(StorageFailure.Kind.UNAVAILABLE, "interrupted", cause));
        }
    }
}
