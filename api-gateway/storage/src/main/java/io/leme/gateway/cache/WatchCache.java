package io.leme.gateway.cache;

import io.leme.gateway.cache.index.IndexedObjects;
import io.leme.gateway.storage.ListQuery;
import io.leme.gateway.storage.ObjectPage;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.ReadVersion;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.StoredType;
import io.leme.gateway.storage.WatchQuery;
import io.leme.gateway.storage.WatchSignal;
import io.leme.gateway.storage.watch.ChangeHistory;
import io.leme.gateway.storage.watch.CursorWatch;
import io.leme.gateway.storage.watch.ObjectChange;
import io.leme.gateway.storage.watch.OpenWatches;
import io.leme.gateway.storage.watch.WatchedType;
import io.leme.machinery.clock.WaitLimit;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.status.ApiException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The cached state of one type: the objects, their revision, the latest changes and the open
/// watches.
///
/// Threads: one lock guards the objects, and keeps them at the revision of the history. Only the
/// reflector changes them. Watches read the history without this lock.
final class WatchCache {
    private final ObjectStore below;
    private final int historyLimit;
    private final CacheMemory memory;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition advanced = lock.newCondition();
    private final CachedObjects objects;
    private final ChangeHistory history;
    private final OpenSnapshots snapshots = new OpenSnapshots();

    private final OpenWatches watches;

    /// Set once, when the type becomes large. From then on `objects` is empty.
    private volatile @Nullable IndexedObjects indexed;

    /// The revision of the store when a saved index was continued. No client is told that an
    /// earlier one is the present.
    private volatile long floor;

    /// The revision that the cache had when the store last went back.
    private volatile long lostRevision;

    private final AtomicLong changeCount = new AtomicLong();

    WatchCache(StoredType type, CacheSettings settings, ObjectStore below, CacheMemory memory) {
        this.below = below;
        this.historyLimit = settings.historyLimit();
        this.objects = new CachedObjects(type, memory.budget());
        this.history = memory.newHistory();
        this.memory = memory;
        this.watches =
                new OpenWatches(
                        new WatchedType(
                                type,
                                history,
                                below,
                                objects::compact,
                                this::statePage,
                                memory.catchUp(),
                                memory::nanoTime),
                        memory::countWatches);
    }

    /// Objects of a scope at one revision.
    ///
    /// @param position of the history at that revision
    record Snapshot(long revision, long position, List<ApiObject> objects) {}

    /// Reads a page of the initial state of a watch. Without an index its selectors are left to the
    /// watch, because one page could take a scan of the whole type.
    private ObjectPage statePage(ListQuery query) {
        SelectionPredicate selection = query.selection();
        IndexedObjects large = indexed;
        Optional<ObjectPage> page = Optional.empty();
        if (large != null
                && !selection.isWholeScope()
                && query.version() instanceof ReadVersion.Exact(long at)
                && at <= revision()) {
            page = large.list(query, at, query.start());
        }
        SelectionPredicate scope =
                selection.name().isPresent() && !selection.namespace().isEmpty()
                        ? selection
                        : SelectionPredicate.namespace(selection.namespace())
                                .with(selection.onUnreadable());
        return page.orElseGet(() -> below.list(query.withSelection(scope)));
    }

    /// Null while the objects are on the heap. A reader of these asks again afterwards, because
    /// they may have been emptied meanwhile.
    @Nullable IndexedObjects indexed() {
        return indexed;
    }

    long floor() {
        return floor;
    }

    /// Releases the objects, and goes on at a revision with an index.
    ///
    /// @param current at least that revision, and not older than the start of the gateway
    /// @param wereReadable whether the index has had no unreadable value
    void resetTo(IndexedObjects large, long revision, long current, boolean wereReadable) {
        lock.lock();
        try (CachedObjects.Replacement none = objects.replacement()) {
            floor = current;
            indexed = large;
            if (!wereReadable) {
                watches.restartAt(revision);
            }
            reset(revision, none::commit);
        } finally {
            lock.unlock();
        }
    }

    /// Replaces the objects by those of a new list. Open watches read the changes that the cache
    /// has missed from the store. They end with 410 where those changes would not lead to the list:
    /// if the store went back in time, or values are or were unreadable.
    void reset(long revision, Runnable replaceObjects) {
        // Only progress tells a watch that it has reached a revision without a change.
        boolean follows =
                revision == revision() || (revision > revision() && below.supportsProgress());
        boolean first = revision() == 0;
        lock.lock();
        try {
            boolean wasReadable = unreadable().isEmpty();
            history.countReplaced(objects.bytes());
            replaceObjects.run();
            changeCount.incrementAndGet();
            if (first && follows && lostRevision == 0) {
                watches.beginAt(revision);
            } else if (!first && follows && wasReadable && unreadable().isEmpty()) {
                watches.skipTo(revision);
            } else {
                watches.restartAt(revision);
            }
            advanced.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /// Applies all changes of a revision and offers them to the watches. No reader sees a part of
    /// them, because a watch after its list would skip the rest.
    void apply(List<WatchSignal.Changed> signals) {
        lock.lock();
        try {
            List<ObjectChange> changes = new ArrayList<>(signals.size());
            for (WatchSignal.Changed signal : signals) {
                ObjectChange change = objects.apply(signal);
                if (change != null) {
                    changes.add(change);
                }
            }
            offer(changes);
        } finally {
            lock.unlock();
        }
        memory.trim();
    }

    /// Offers the changes of a revision to the watches, after the index has got them.
    void publish(List<ObjectChange> changes) {
        lock.lock();
        try {
            offer(changes);
        } finally {
            lock.unlock();
        }
        memory.trim();
    }

    private void offer(List<ObjectChange> changes) {
        if (!changes.isEmpty()) {
            changeCount.incrementAndGet();
            watches.publish(List.copyOf(changes), memory.nanoTime());
            history.shrinkTo(historyLimit);
            advanced.signalAll();
        }
    }

    /// Reads under the lock, at one revision.
    <T> T read(LongFunction<T> reader) {
        lock.lock();
        try {
            return reader.apply(revision());
        } finally {
            lock.unlock();
        }
    }

    boolean hasUnreadable(String namespace) {
        return read(_ -> objects.unreadable().hasAnyIn(namespace));
    }

    /// For its methods that need no lock.
    CachedObjects objects() {
        return objects;
    }

    UnreadableObjects unreadable() {
        return objects.unreadable();
    }

    /// Records that every change up to this revision has been applied.
    void advance(long reached) {
        lock.lock();
        try {
            watches.advance(reached);
            advanced.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /// Grows with each change and each new list, after readers can see it. Takes no lock.
    long changeCount() {
        return changeCount.get();
    }

    /// 0 until the first list has been read.
    long revision() {
        return history.revision();
    }

    /// Waits until the cache has reached a revision.
    ///
    /// @param atLeast revision to wait for; 1 waits for the first list
    /// @param requestProgress called at the start and at each interval, without the lock
    /// @return whether the revision was reached before the timeout
    boolean await(long atLeast, Duration timeout, Duration interval, Runnable requestProgress)
            throws InterruptedException {
        var limit = new WaitLimit(timeout);
        while (revision() < atLeast) {
            long left = limit.leftNanos();
            if (left <= 0) {
                return false;
            }
            requestProgress.run();
            lock.lock();
            try {
                if (revision() < atLeast) {
                    advanced.await(Math.min(left, interval.toNanos()), TimeUnit.NANOSECONDS);
                }
            } finally {
                lock.unlock();
            }
        }
        return true;
    }

    /// @return a placeholder if the object can't be read
    Optional<ApiObject> find(NamespacedName name) {
        return read(_ -> objects.find(name));
    }

    Snapshot snapshot(SelectionPredicate selection) {
        Supplier<List<ApiObject>> selected;
        long at;
        long position;
        lock.lock();
        try {
            selected = objects.select(selection);
            at = revision();
            position = history.position();
        } finally {
            lock.unlock();
        }
        return new Snapshot(at, position, selected.get());
    }

    /// Opens a watch for changes after a revision. It fails with 410 if the store has lost that.
    ObjectWatch watchAfter(WatchQuery query, long after) {
        if (after <= lostRevision && after > revision() && after > below.currentRevision()) {
            throw new ApiException(WatchSignal.Failed.OTHER_PAST);
        }
        return read(_ -> watches.open(query, List.of(), after));
    }

    /// Opens a watch for changes from now on.
    ObjectWatch watchNow(WatchQuery query) {
        return read(revision -> watches.open(query, List.of(), Math.max(revision, floor)));
    }

    /// Opens a watch that begins with a list read from the store, which may be ahead of the cache.
    ObjectWatch watchAfterState(WatchQuery query, ObjectPage page) {
        return watch(
                query, new Snapshot(page.resourceVersion(), OpenSnapshots.UNSHARED, page.items()));
    }

    /// Opens a watch that begins with the current state. Empty if the type is large.
    Optional<ObjectWatch> watchWithState(WatchQuery query) {
        Snapshot state = snapshot(query.stateSelection());
        return indexed == null ? Optional.of(watch(query, state)) : Optional.empty();
    }

    /// Opens a watch that reads the state at a revision in pages.
    ObjectWatch watchWithPages(WatchQuery query, long at) {
        return read(_ -> watches.open(query, null, at));
    }

    private ObjectWatch watch(WatchQuery query, Snapshot state) {
        CursorWatch watch = read(_ -> watches.open(query, state.objects(), state.revision()));
        snapshots.add(
                state.objects(), state.position(), watch::holdsSnapshot, watch::releaseSnapshot);
        return watch;
    }

    int size() {
        return read(_ -> objects.size());
    }

    ChangeHistory history() {
        return history;
    }

    OpenSnapshots snapshots() {
        return snapshots;
    }

    void expireWatches() {
        lock.lock();
        try {
            watches.restartAt(revision());
        } finally {
            lock.unlock();
        }
    }

    /// Ends the watches with 410, and counts as not filled until the next list, whose revision may
    /// be any.
    void forgetRevision() {
        lock.lock();
        try {
            lostRevision = revision();
            watches.restartAt(0);
        } finally {
            lock.unlock();
        }
    }

    void expireForReset() {
        lock.lock();
        try {
            watches.expireForReset();
        } finally {
            lock.unlock();
        }
    }

    /// Whether the cache and the informers of this process have all changes up to a revision.
    boolean hasDelivered(long atLeast) {
        return revision() >= atLeast && read(_ -> watches.areInformersDrained());
    }

    /// Ends all watches.
    void close() {
        lock.lock();
        try {
            watches.close();
        } finally {
            lock.unlock();
        }
    }
}
