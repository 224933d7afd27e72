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
/// @param catalog has the namespaces
/// @param oldestRevision the first that the ordinary API may read
/// @param random for secrets
public record SpaceContext(
        KeyCalls store,
        SpaceWatches watches,
        String objectPrefix,
        Supplier<ResourceCatalog> catalog,
        KeyLimits limits,
        LongSupplier oldestRevision,
        LongSupplier nanoTime,
        RandomGenerator random) {
    /// The same, with the calls for the key space of one namespace.
    SpaceContext in(String namespace, SpaceLayout layout) {
        limits.awaitQuotas();
        return new SpaceContext(
                store.in(layout, () -> limits.of(namespace)),
                watches,
                objectPrefix,
                catalog,
                limits,
                oldestRevision,
                nanoTime,
                random);
    }

    boolean hasSpaces() {
        return store.hasSpaces(root());
    }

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
