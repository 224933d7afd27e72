package io.leme.gateway.cache;

import io.leme.gateway.memory.MemoryBudget;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectStores;
import io.leme.gateway.storage.StoredType;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// Opens object stores with a cache in front. `close` ends all watches; the stores below stay open.
public final class CachedObjectStores implements ObjectStores, AutoCloseable {
    private final ObjectStores below;
    private final CacheSettings settings;
    private final CacheMemory memory;
    private final List<CachedObjectStore> opened = new CopyOnWriteArrayList<>();

    public CachedObjectStores(ObjectStores below, CacheSettings settings, MemoryBudget budget) {
        this.below = below;
        this.settings = settings;
        this.memory = new CacheMemory(budget, System::nanoTime);
    }

    @Override
    public ObjectStore open(StoredType type) {
        CachedObjectStore store = CachedObjectStore.open(below.open(type), type, settings, memory);
        opened.add(store);
        return store;
    }

    /// Whether the caches of all types have been filled.
    public boolean isReady() {
        return opened.stream().allMatch(CachedObjectStore::isReady);
    }

    /// Drops old changes from the histories. To be called every few seconds.
    public void sweep() {
        memory.sweep();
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
    }
}
