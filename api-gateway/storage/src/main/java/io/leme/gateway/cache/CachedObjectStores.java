package io.leme.gateway.cache;

import io.leme.gateway.storage.ObjectPage;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectStores;
import io.leme.gateway.storage.StoredType;
import io.leme.machinery.clock.WaitLimit;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.meta.GroupResource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;

/// Opens object stores with a cache in front. `close` ends all watches; the stores below stay open.
public final class CachedObjectStores implements ObjectStores, AutoCloseable {

    /// The cache of a closed type stops at this sweep, when its watches have had the last changes.
    private static final int LAST_SWEEP = 2;

    private static final Duration DELIVERY_POLL = Duration.ofNanos(500_000);

    private final ObjectStores below;
    private final CacheSettings settings;
    private final CacheMemory memory;
    private final LargeTypes largeTypes;
    private final List<CachedObjectStore> opened = new CopyOnWriteArrayList<>();
    private final Map<String, List<CachedObjectStore>> byGroup = new ConcurrentHashMap<>();

    /// The caches of closed types, each with the number of sweeps since.
    private final Map<CachedObjectStore, Integer> closing = new ConcurrentHashMap<>();

    private volatile boolean filled;

    /// Caches that need no folder.
    public CachedObjectStores(
            ObjectStores below,
            CacheSettings settings,
            MemoryBudget budget,
            LongSupplier nanoTime) {
        this(below, settings, IndexSettings.IN_MEMORY, budget, nanoTime);
    }

    public CachedObjectStores(
            ObjectStores below,
            CacheSettings settings,
            IndexSettings indexes,
            MemoryBudget budget,
            LongSupplier nanoTime) {
        this.below = below;
        this.settings = settings;
        this.memory = new CacheMemory(budget, nanoTime);
        this.largeTypes = new LargeTypes(indexes, budget);
    }

    @Override
    public ObjectStore open(StoredType type) {
        CachedObjectStore store =
                CachedObjectStore.open(below.open(type), type, settings, memory, largeTypes);
        opened.add(store);
        byGroup.compute(
                type.resource().group(),
                (_, others) -> {
                    List<CachedObjectStore> all =
                            others == null ? new CopyOnWriteArrayList<>() : others;
                    all.add(store);
                    return all;
                });
        return store;
    }

    @Override
    public void close(StoredType type) {
        for (CachedObjectStore each : List.copyOf(opened)) {
            if (each.type().equals(type)) {
                opened.remove(each);
                byGroup.computeIfPresent(
                        type.resource().group(),
                        (_, all) -> all.remove(each) && all.isEmpty() ? null : all);
                closing.put(each, 0);
            }
        }
        below.close(type);
    }

    /// The stores below, for types that are never listed or watched.
    public ObjectStores uncached() {
        return below;
    }

    /// Whether all types have been read once, or have turned out to be large. A type that is opened
    /// later does not count, because all gateways open it at the same moment.
    public boolean isReady() {
        if (!filled && opened.stream().allMatch(CachedObjectStore::isReady)) {
            filled = true;
        }
        return filled;
    }

    /// Lets the scans of large types begin; see [IndexSettings#started].
    public void startScans() {
        largeTypes.settings().started().countDown();
    }

    /// Confirms that the caches of some types have all that was written before the call.
    ///
    /// @return false if one of them lags
    /// @throws io.leme.machinery.meta.status.ApiException if the store can't be read
    public boolean confirm(Set<GroupResource> types) {
        List<CachedObjectStore> chosen =
                opened.stream().filter(each -> types.contains(each.resource())).toList();
        long revision = chosen.getFirst().currentRevision();
        chosen.forEach(CachedObjectStore::requestProgress);
        return chosen.stream().allMatch(each -> each.confirm(revision));
    }

    /// All objects of a small type that can be read, as far as its cache has come.
    public ObjectPage objectsOf(GroupResource type) {
        return cacheOf(type).all();
    }

    /// Returns a counter of the changes in a built-in type's cache. Reading it never blocks.
    public LongSupplier changeCountOf(GroupResource type) {
        return cacheOf(type).state()::changeCount;
    }

    private CachedObjectStore cacheOf(GroupResource type) {
        return opened.stream()
                .filter(each -> each.resource().equals(type))
                .findFirst()
                .orElseThrow();
    }

    /// The part of each large type that its index has.
    public Map<GroupResource, Double> indexProgress() {
        Map<GroupResource, Double> all = new HashMap<>();
        opened.forEach(each ->
                each.indexed()
                        .ifPresent(large -> all.put(each.resource(), large.status().progress())));
        return all;
    }

    /// The length of the JSON of the objects of each type and namespace, as far as it is known.
    public Map<GroupResource, Map<String, Long>> usage() {
        Map<GroupResource, Map<String, Long>> all = new HashMap<>();
        opened.forEach(each -> all.put(each.resource(), each.usage()));
        return all;
    }

    /// Ends the watches of clients with 410, because the cluster is being reset.
    public void expireForReset() {
        opened.forEach(each -> each.state().expireForReset());
    }

    /// Ends all watches with 410, because the store no longer has the history that they know.
    public void expireWatches() {
        opened.forEach(each -> each.state().expireWatches());
    }

    /// Waits until all caches have reached a revision, and the informers of this process have dealt
    /// with their changes. All types must be in one store.
    ///
    /// @return whether that happened within the bound
    public boolean awaitDelivered(long revision, Duration bound) throws InterruptedException {
        List<CachedObjectStore> behind = new ArrayList<>(opened);
        var limit = new WaitLimit(bound);
        var nextRequest = new WaitLimit(Duration.ZERO);
        while (true) {
            behind.removeIf(each -> each.state().hasDelivered(revision));
            if (behind.isEmpty() || limit.isOver()) {
                return behind.isEmpty();
            }
            if (nextRequest.isOver()) {
                behind.forEach(CachedObjectStore::requestProgress);
                nextRequest = new WaitLimit(settings.progressEvery());
            }
            Thread.sleep(DELIVERY_POLL);
        }
    }

    /// The number of cached objects of each type; -1 for a cache that is not filled.
    public Map<GroupResource, Long> objectCounts() {
        Map<GroupResource, Long> counts = new HashMap<>();
        opened.forEach(each -> counts.put(each.resource(), each.objectCount()));
        return counts;
    }

    /// Lists the types again that have unreadable values. To be called when the keys of encryption
    /// have changed. The watches of those types end with 410, so that their clients list again too.
    public void retryUnreadable() {
        opened.forEach(CachedObjectStore::retryUnreadable);
    }

    /// The error of a value in an API group that can't be read, if there is any.
    public Optional<ApiObject.ReadError> firstReadError(String group) {
        for (CachedObjectStore each : byGroup.getOrDefault(group, List.of())) {
            Optional<ApiObject.ReadError> error = each.firstReadError();
            if (error.isPresent()) {
                return error;
            }
        }
        return Optional.empty();
    }

    /// Whether a value of any type can't be read.
    ///
    /// @param namespace empty for all objects
    public boolean hasUnreadable(String namespace) {
        return opened.stream().anyMatch(each -> each.hasUnreadable(namespace));
    }

    /// Drops old changes from the histories and the indexes. To be called every few seconds.
    public void sweep() {
        closing.forEach(this::continueClosing);
        memory.sweep();
        opened.forEach(CachedObjectStore::expirePages);
        opened.forEach(CachedObjectStore::endWatchesIfCutOff);
    }

    /// The memory is released one sweep after the stop, when nothing is added any more.
    private void continueClosing(CachedObjectStore store, int sweeps) {
        if (sweeps == LAST_SWEEP) {
            closing.remove(store);
            store.indexed()
                    .ifPresent(large -> {
                        large.keeper().delete();
                        large.forget();
                    });
            memory.release(store.state());
            return;
        }
        closing.put(store, sweeps + 1);
        if (sweeps + 1 == LAST_SWEEP) {
            store.close();
        }
    }

    /// The memory of the histories of all types.
    public long historyBytes() {
        return memory.historyBytes();
    }

    /// Requests progress from the store for every type, including those without changes.
    public void requestProgress() {
        opened.forEach(CachedObjectStore::requestProgress);
    }

    @Override
    public void close() {
        opened.forEach(CachedObjectStore::close);
        closing.keySet().forEach(CachedObjectStore::close);
        memory.close();
        largeTypes.folder().close();
    }
}
