package io.leme.gateway.cache;

import io.leme.gateway.cache.index.HotObjects;
import io.leme.gateway.cache.index.IndexKeeper;
import io.leme.gateway.cache.index.IndexedObjects;
import io.leme.gateway.cache.rocksdb.IndexFolder;
import io.leme.gateway.storage.IndexSource;
import io.leme.gateway.storage.StoredType;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.workqueue.ExponentialBackoff;

/// What the large types of a gateway share.
record LargeTypes(IndexSettings settings, MemoryBudget budget, IndexFolder folder, HotObjects hot) {
    LargeTypes(IndexSettings settings, MemoryBudget budget) {
        this(settings, budget, new IndexFolder(settings.folder()), new HotObjects(budget));
    }

    /// See [IndexSettings#limitBytes].
    long limitBytes(StoredType type, long heldBytes) {
        return settings.limitBytes(type.resource(), budget, heldBytes);
    }

    /// Objects without an index yet.
    IndexedObjects open(StoredType type, IndexSource source, ExponentialBackoff backoff) {
        return new IndexedObjects(
                type,
                source,
                new IndexKeeper(folder, type, source, backoff, settings.started()),
                hot);
    }
}
