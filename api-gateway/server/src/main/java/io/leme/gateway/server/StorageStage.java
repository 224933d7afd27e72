package io.leme.gateway.server;

import io.leme.common.lifecycle.Closer;
import io.leme.gateway.cache.CacheSettings;
import io.leme.gateway.cache.CachedObjectStores;
import io.leme.gateway.config.ServerSettings;
import io.leme.gateway.config.StoreAccess;
import io.leme.gateway.storage.etcd.Compactor;
import io.leme.gateway.storage.etcd.EtcdObjectStores;

/// The first stage: a store that takes writes, and the caches in front of it.
///
/// @param retry waits while the store is not available
/// @param openedNanos a time before any cache was filled
record StorageStage(
        StoreConnection connection, StoreRetry retry, CachedObjectStores caches, long openedNanos) {
    /// Waits for the store, without a time limit.
    static StorageStage open(ServerSettings settings, WiringContext context)
            throws InterruptedException {
        StoreAccess store = settings.store();
        Closer closer = context.closer();
        StoreConnection connection = closer.add(StoreConnection.to(store));
        var retry = new StoreRetry(String.join(",", store.endpoints()));
        retry.untilDone(connection::requireWritable);

        var etcd = new EtcdObjectStores(connection.client(), store.prefix());
        var caches = new CachedObjectStores(etcd, CacheSettings.STANDARD, context.memory());
        closer.add(caches);
        closer.add(Compactor.start(connection.client().kv(), caches::requestProgress));
        return new StorageStage(connection, retry, caches, System.nanoTime());
    }
}
