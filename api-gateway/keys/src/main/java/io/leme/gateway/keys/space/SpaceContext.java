package io.leme.gateway.keys.space;

import io.leme.gateway.keys.store.KeyCalls;
import io.leme.gateway.keys.store.SpaceLayout;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.storage.SpaceWatches;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// What the key spaces of all namespaces share.
///
/// @param objectPrefix of the objects' keys, usually `/registry`
/// @param catalog has the namespaces and the resource quotas
/// @param oldestRevision the first that the ordinary API may read
/// @param random for secrets
public record SpaceContext(
        KeyCalls store,
        SpaceWatches watches,
        String objectPrefix,
        Supplier<ResourceCatalog> catalog,
        LongSupplier oldestRevision,
        LongSupplier nanoTime,
        RandomGenerator random) {
    String root() {
        return SpaceLayout.root(objectPrefix);
    }

    Resource resource(String plural) {
        return catalog.get().find(new GroupVersionResource("", "v1", plural)).orElseThrow();
    }

    /// The most recent state of a namespace.
    ///
    /// @throws ApiException NotFound
    ApiObject namespace(String name) {
        return resource("namespaces").get(new NamespacedName("", name), "");
    }
}
