package io.leme.gateway.keys.space;

import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.StoreException;
import io.leme.gateway.keys.store.KeyCalls;
import io.leme.gateway.keys.store.SpaceLayout;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.storage.SpaceWatches;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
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

    /// A namespace as the cache has it, which its guard corrects; see [#namespace] if it has none.
    ApiObject cachedNamespace(String name) {
        try {
            return resource("namespaces").get(new NamespacedName("", name), "0");
        } catch (ApiException missing) {
            return namespace(name);
        }
    }

    /// The most recent state of a namespace.
    ///
    /// @throws ApiException NotFound
    /// @throws StoreException if the store is not available
    ApiObject namespace(String name) {
        try {
            return resource("namespaces").get(new NamespacedName("", name), "");
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.SERVER_TIMEOUT, StatusReason.TIMEOUT);
            // It is read before anything is written, which clients have to be told.
            throw new StoreException(
                    ErrorFamily.NOT_NOW, ErrorCode.UNAVAILABLE, failure.status().message());
        }
    }
}
