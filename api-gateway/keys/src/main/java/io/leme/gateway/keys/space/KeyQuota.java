package io.leme.gateway.keys.space;

import com.google.protobuf.ByteString;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.StoreException;
import io.leme.client.kv.Author;
import io.leme.gateway.keys.store.KeyAmounts;
import io.leme.gateway.keys.store.KeyErrors;
import io.leme.gateway.keys.store.Operations;
import io.leme.gateway.keys.store.SpaceLayout;
import io.leme.gateway.keys.watch.KeyFeed;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.wire.rpc.Compare;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.ResponseOp;
import io.leme.wire.rpc.TxnRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/// Admits the puts of a namespace up to its limits.
///
/// The usage is what the feed has counted, and what this gateway has admitted since. Far from the
/// limits, a put is taken for a new key and passes at once. Close to them, the keys that it
/// replaces are read, so that a write that adds nothing always passes. Writes that add something
/// then take turns on all gateways: each writes the fence key, and fails if the feed has not seen
/// the last one.
///
/// Threads: any.
final class KeyQuota {
    /// More than other gateways usually have in flight.
    private static final KeyAmounts MARGIN = new KeyAmounts(2000, 16L << 20, 200);

    private static final int MAX_PENDING = 10_000;
    private static final int KEYS_PER_READ = 100;

    /// The feed gets this long to show deletions before a write is refused.
    private static final Duration FEED_WAIT = Duration.ofMillis(100);

    /// The multiple of its limit of bytes that a namespace may write until they are compacted.
    private static final int REWRITES = 16;

    private final SpaceContext context;
    private final NamespaceGuard guard;
    private final SpaceLayout layout;
    private final KeyFeed feed;
    private final StoreRoom room;
    private final ByteRate rate;
    private final ReentrantLock turn = new ReentrantLock(true);
    private final Queue<Pending> pending =
            new PriorityQueue<>(Comparator.comparingLong(Pending::revision));

    /// For the writes that are in flight or pending.
    private KeyAmounts reserved = KeyAmounts.NONE;

    private long releasedRevision;

    /// A write that the feed has not counted yet.
    private record Pending(long revision, KeyAmounts growth) {}

    KeyQuota(
            SpaceContext context,
            NamespaceGuard guard,
            SpaceLayout layout,
            KeyFeed feed,
            StoreRoom room) {
        this.context = context;
        this.guard = guard;
        this.layout = layout;
        this.feed = feed;
        this.room = room;
        this.rate = new ByteRate(context.nanoTime());
    }

    KeyAmounts limits() {
        return KeyLimits.of(
                context.resource("resourcequotas")
                        .list(guard.name(), ListOptions.ALL_FROM_MEMORY)
                        .items());
    }

    /// Runs a stored operation that has a put.
    NamespaceGuard.Done write(RequestOp operation, Author author) throws InterruptedException {
        KeyAmounts limits = limits();
        long bytes = historyBytes(operation);
        StoreRoom.Reading store = room.current();
        long capacity =
                Math.min(
                        REWRITES * Math.max(limits.bytes(), KeyLimits.DEFAULT.bytes()),
                        store.quotaBytes() / 4);
        if (!rate.has(bytes, capacity)) {
            throw KeyErrors.tooMany("bytes written in the last minutes");
        }
        // Each namespace gets half of what is left, so all together can't fill the store.
        if (rate.recentBytes() + bytes > store.leftBytes() / 2) {
            throw KeyErrors.tooMany("bytes written while the store is nearly full");
        }
        store.written().addAndGet(bytes);
        try {
            NamespaceGuard.Done done = admit(operation, limits, author);
            if (hasPut(done.response())) {
                rate.take(bytes);
            }
            return done;
        } catch (StoreException failure) {
            // The store usually applies a write that its client has cancelled.
            if (failure.family() == ErrorFamily.UNKNOWN_OUTCOME) {
                rate.take(bytes);
            }
            throw failure;
        }
    }

    /// The most that the puts add to the history. One that keeps its value stores it again.
    private long historyBytes(RequestOp operation) {
        long[] bytes = {0};
        Operations.forEach(
                operation,
                each -> {
                    PutRequest put = each.getRequestPut();
                    bytes[0] +=
                            put.getKey().size()
                                    + (put.getIgnoreValue()
                                            ? feed.largestBytes()
                                            : put.getValue().size());
                });
        return bytes[0];
    }

    private NamespaceGuard.Done admit(RequestOp operation, KeyAmounts limits, Author author)
            throws InterruptedException {
        KeyAmounts most = growth(operation, Map.of());
        if (reserve(most, limits.minus(MARGIN)).isPresent()) {
            return settled(most, () -> Optional.of(guard.run(operation, author))).orElseThrow();
        }
        KeyAmounts growth = growth(operation, replaced(operation));
        if (!grows(growth)) {
            return guard.run(operation, author);
        }
        // Refusals take no turn, because each waits for the feed.
        if (exceeded(feed.counted().usage(), growth, limits).isPresent()) {
            boolean _ = feed.await(guard.revision(), FEED_WAIT);
            if (exceeded(feed.counted().usage(), growth, limits).isPresent()) {
                throw refusal(growth, limits);
            }
        }
        turn.lockInterruptibly();
        try {
            return writeInTurn(operation, limits, author);
        } finally {
            turn.unlock();
        }
    }

    private NamespaceGuard.Done writeInTurn(RequestOp operation, KeyAmounts limits, Author author)
            throws InterruptedException {
        while (true) {
            boolean _ = feed.await(guard.revision(), FEED_WAIT);
            KeyAmounts growth = growth(operation, replaced(operation));
            OptionalLong counted = reserve(growth, limits);
            if (counted.isEmpty()) {
                boolean _ = feed.await(guard.revision(), FEED_WAIT);
                counted = reserve(growth, limits);
            }
            if (counted.isEmpty()) {
                throw refusal(growth, limits);
            }
            var fence =
                    TxnRequest.newBuilder()
                            .addCompare(
                                    Operations.modRevision(
                                            layout.fence(),
                                            Compare.CompareResult.LESS,
                                            counted.getAsLong() + 1))
                            .addSuccess(Operations.put(layout.fence(), ByteString.EMPTY, 0))
                            .build();
            Optional<NamespaceGuard.Done> done =
                    settled(growth, () -> guard.attempt(operation, fence, author));
            if (done.isPresent()) {
                return done.get();
            }
            boolean _ = feed.await(counted.getAsLong() + 1, FEED_WAIT);
        }
    }

    /// @return the revision up to which the feed has counted; empty if the growth does not fit
    private OptionalLong reserve(KeyAmounts growth, KeyAmounts limits) throws InterruptedException {
        while (true) {
            KeyFeed.Counted counted = feed.counted();
            synchronized (this) {
                // Another thread may have released reservations that this count does not include.
                if (counted.revision() < releasedRevision) {
                    continue;
                }
                releasedRevision = counted.revision();
                while (!pending.isEmpty() && pending.element().revision() <= releasedRevision) {
                    reserved = reserved.minus(pending.remove().growth());
                }
                if (pending.size() >= MAX_PENDING
                        || exceeded(counted.usage().plus(reserved), growth, limits).isPresent()) {
                    return OptionalLong.empty();
                }
                reserved = reserved.plus(growth);
                return OptionalLong.of(counted.revision());
            }
        }
    }

    /// Keeps the reservation of a write until the feed has counted it.
    private Optional<NamespaceGuard.Done> settled(
            KeyAmounts growth, Supplier<Optional<NamespaceGuard.Done>> write) {
        Optional<NamespaceGuard.Done> done = Optional.empty();
        try {
            done = write.get();
            return done;
        } finally {
            synchronized (this) {
                if (done.isPresent() && hasPut(done.get().response())) {
                    pending.add(new Pending(done.get().revision(), growth));
                } else {
                    reserved = reserved.minus(growth);
                }
            }
        }
    }

    private StoreException refusal(KeyAmounts growth, KeyAmounts limits)
            throws InterruptedException {
        KeyAmounts used = feed.counted().usage();
        return exceeded(used, growth, limits)
                .map(name ->
                        KeyErrors.exceededQuota(
                                name.equals(KeyLimits.KEYS)
                                        ? "keys"
                                        : name.equals(KeyLimits.BYTES) ? "bytes" : "leases",
                                "%s in namespace %s: requested %d, used %d, limited to %d"
                                        .formatted(
                                                name,
                                                guard.name(),
                                                KeyLimits.named(growth).get(name),
                                                KeyLimits.named(used).get(name),
                                                KeyLimits.named(limits).get(name))))
                .orElseGet(() -> KeyErrors.tooMany("writes in flight close to the quota"));
    }

    /// The name of a limit that the growth would pass.
    private static Optional<String> exceeded(
            KeyAmounts used, KeyAmounts growth, KeyAmounts limits) {
        KeyAmounts room = limits.minus(used).max(KeyAmounts.NONE);
        if (growth.keys() > room.keys()) {
            return Optional.of(KeyLimits.KEYS);
        }
        if (growth.bytes() > room.bytes()) {
            return Optional.of(KeyLimits.BYTES);
        }
        return growth.leases() > room.leases() ? Optional.of(KeyLimits.LEASES) : Optional.empty();
    }

    private static boolean grows(KeyAmounts growth) {
        return !growth.equals(KeyAmounts.NONE);
    }

    /// The most that an operation can add. Its deletions are not subtracted.
    ///
    /// @param replaced the usage of those of its keys that exist
    private KeyAmounts growth(RequestOp operation, Map<ByteString, KeyAmounts> replaced) {
        if (operation.hasRequestPut()) {
            PutRequest put = operation.getRequestPut();
            return layout.usage(put.getKey(), put.getValue().size())
                    .minus(replaced.getOrDefault(put.getKey(), KeyAmounts.NONE))
                    .max(KeyAmounts.NONE);
        }
        TxnRequest txn = operation.getRequestTxn();
        return growth(txn.getSuccessList(), replaced).max(growth(txn.getFailureList(), replaced));
    }

    private KeyAmounts growth(List<RequestOp> branch, Map<ByteString, KeyAmounts> replaced) {
        return branch.stream()
                .map(each -> growth(each, replaced))
                .reduce(KeyAmounts.NONE, KeyAmounts::plus);
    }

    private Map<ByteString, KeyAmounts> replaced(RequestOp operation) {
        List<RequestOp> reads = new ArrayList<>();
        Operations.forEach(
                operation,
                each -> {
                    if (each.hasRequestPut()) {
                        reads.add(Operations.get(each.getRequestPut().getKey()));
                    }
                });
        Map<ByteString, KeyAmounts> replaced = new HashMap<>();
        for (int from = 0; from < reads.size(); from += KEYS_PER_READ) {
            var read =
                    TxnRequest.newBuilder()
                            .addAllSuccess(
                                    reads.subList(
                                            from, Math.min(reads.size(), from + KEYS_PER_READ)))
                            .build();
            for (ResponseOp each :
                    guard.run(Operations.of(read), Author.NONE)
                            .response()
                            .getResponseTxn()
                            .getResponsesList()) {
                Operations.first(each.getResponseRange())
                        .ifPresent(kv ->
                                replaced.put(
                                        kv.getKey(),
                                        layout.usage(kv.getKey(), kv.getValue().size())));
            }
        }
        return replaced;
    }

    private static boolean hasPut(ResponseOp response) {
        return response.hasResponsePut()
                || response.getResponseTxn().getResponsesList().stream().anyMatch(KeyQuota::hasPut);
    }
}
