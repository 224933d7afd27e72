package io.leme.gateway.cache;

import io.leme.gateway.storage.ObjectPage;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.StoredType;
import io.leme.gateway.storage.WatchQuery;
import io.leme.gateway.storage.WatchSignal;
import io.leme.gateway.storage.watch.BufferedWatch;
import io.leme.gateway.storage.watch.ObjectChange;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The cached state of one type: the objects, their revision, the latest changes and the open
/// watches.
///
/// Threads: one lock guards everything. Watches have their own locks, which are acquired while this
/// one is held. Only the reflector changes objects and revision.
final class WatchCache {
    private final StoredType type;
    private final int historyLimit;
    private final CacheMemory memory;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition advanced = lock.newCondition();
    private final CachedObjects objects;
    private final ChangeHistory history;
    private final OpenSnapshots snapshots = new OpenSnapshots();

    /// The open watches. A watch removes itself when it ends, possibly while a change is delivered
    /// to it, and without the lock, because an event loop may end it.
    private final Set<BufferedWatch> watches = ConcurrentHashMap.newKeySet();

    /// 0 until the first list has been read.
    private long revision;

    WatchCache(StoredType type, CacheSettings settings, ChangeHistory history, CacheMemory memory) {
        this.type = type;
        this.historyLimit = settings.historyLimit();
        this.objects = new CachedObjects(type, memory.budget());
        this.history = history;
        this.memory = memory;
    }

    /// Objects of a scope at one revision.
    ///
    /// @param position of the history at that revision
    record Snapshot(long revision, long position, List<ApiObject> objects) {}

    /// Replaces the state by a new list. Open watches may have missed changes, so they end with
    /// 410.
    void reset(ObjectPage page) {
        lock.lock();
        try {
            ApiStatus expired =
                    ApiErrors.tooOldResourceVersion(revision, page.resourceVersion()).status();
            watches.forEach(watch -> watch.fail(expired));
            watches.clear();
            history.reset(page.resourceVersion(), objects.bytes());
            objects.replaceBy(page.items());
            revision = page.resourceVersion();
            advanced.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /// Applies all changes of a revision and delivers them to all watches. No reader sees a part of
    /// them, because a watch after its list would skip the rest.
    void apply(List<WatchSignal.Changed> changes) {
        lock.lock();
        try {
            changes.forEach(this::applyChange);
            advanced.signalAll();
        } finally {
            lock.unlock();
        }
        memory.trim();
    }

    private void applyChange(WatchSignal.Changed signal) {
        ObjectChange change = objects.apply(signal);
        if (change == null) {
            return;
        }
        history.add(change, memory.nanoTime(), historyLimit);
        watches.forEach(watch -> watch.offer(change));
        revision = Math.max(revision, change.revision());
    }

    boolean hasUnreadable(String namespace) {
        lock.lock();
        try {
            return objects.unreadable().hasAnyIn(namespace);
        } finally {
            lock.unlock();
        }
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
            if (reached > revision) {
                revision = reached;
                watches.forEach(watch -> watch.advance(reached));
                advanced.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }

    long revision() {
        lock.lock();
        try {
            return revision;
        } finally {
            lock.unlock();
        }
    }

    /// Waits until the cache has reached a revision.
    ///
    /// @param atLeast revision to wait for; 1 waits for the first list
    /// @param requestProgress called at the start and at each interval, without the lock
    /// @return whether the revision was reached before the timeout
    boolean await(long atLeast, Duration timeout, Duration interval, Runnable requestProgress)
            throws InterruptedException {
        long end = System.nanoTime() + timeout.toNanos();
        while (revision() < atLeast) {
            long left = end - System.nanoTime();
            if (left <= 0) {
                return false;
            }
            requestProgress.run();
            lock.lock();
            try {
                if (revision < atLeast) {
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
        lock.lock();
        try {
            return objects.find(name);
        } finally {
            lock.unlock();
        }
    }

    Snapshot snapshot(SelectionPredicate selection) {
        Supplier<List<ApiObject>> selected;
        long at;
        long position;
        lock.lock();
        try {
            selected = objects.select(selection);
            at = revision;
            position = history.position();
        } finally {
            lock.unlock();
        }
        return new Snapshot(at, position, selected.get());
    }

    /// Opens a watch for changes after a revision; it fails with 410 when the history does not
    /// reach back that far.
    BufferedWatch watchAfter(WatchQuery query, long after) {
        lock.lock();
        try {
            return watch(query, List.of(), after);
        } finally {
            lock.unlock();
        }
    }

    private BufferedWatch watch(WatchQuery query, List<ApiObject> initial, long after) {
        BufferedWatch watch = BufferedWatch.open(query, type.fields(), initial, after);
        if (after < history.start()) {
            watch.fail(ApiErrors.tooOldResourceVersion(after, history.start()).status());
            return watch;
        }
        history.after(after).forEach(watch::replay);
        watch.advance(revision);
        register(watch);
        return watch;
    }

    /// Opens a watch that begins with a list read from the store, which may be ahead of the cache.
    BufferedWatch watchAfterState(WatchQuery query, ObjectPage page) {
        lock.lock();
        try {
            return watch(query, page.items(), page.resourceVersion());
        } finally {
            lock.unlock();
        }
    }

    /// Opens a watch for changes from now on.
    BufferedWatch watchNow(WatchQuery query) {
        lock.lock();
        try {
            return watchAfter(query, revision);
        } finally {
            lock.unlock();
        }
    }

    /// Opens a watch that begins with the current state.
    BufferedWatch watchWithState(WatchQuery query) {
        SelectionPredicate selection = query.stateSelection();
        if (!selection.isWholeScope()) {
            // Objects remember their labels and fields, so they are not parsed under the lock
            // below.
            var _ = snapshot(selection);
        }
        lock.lock();
        try {
            List<ApiObject> state = objects.select(selection).get();
            BufferedWatch watch = BufferedWatch.open(query, type.fields(), state, revision);
            snapshots.add(state, history.position(), watch::hasState, watch::evict);
            register(watch);
            return watch;
        } finally {
            lock.unlock();
        }
    }

    int size() {
        lock.lock();
        try {
            return objects.size();
        } finally {
            lock.unlock();
        }
    }

    /// The memory of the current objects.
    long objectBytes() {
        return objects.bytes();
    }

    long historyBytes() {
        return history.bytes();
    }

    OpenSnapshots snapshots() {
        return snapshots;
    }

    void trimHistory(Consumer<ChangeHistory> trim) {
        lock.lock();
        try {
            trim.accept(history);
        } finally {
            lock.unlock();
        }
    }

    List<LaggingReader> laggingReaders() {
        lock.lock();
        try {
            return Stream.concat(
                            snapshots.lagging(history),
                            watches.stream()
                                    .map(watch ->
                                            new LaggingReader(
                                                    watch.bufferedUpTo(history.start()),
                                                    0,
                                                    watch::evict))
                                    .filter(reader -> !reader.buffered().isEmpty()))
                    .toList();
        } finally {
            lock.unlock();
        }
    }

    /// Ends all watches.
    void close() {
        lock.lock();
        try {
            watches.forEach(BufferedWatch::close);
            watches.clear();
        } finally {
            lock.unlock();
        }
    }

    private void register(BufferedWatch watch) {
        watches.add(watch);
        memory.countWatches(1);
        watch.onEnd(() -> {
            watches.remove(watch);
            memory.countWatches(-1);
        });
    }
}
