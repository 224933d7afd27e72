package io.leme.gateway.history;

import io.leme.client.LemeClient;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.storage.format.StorageFormat;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.status.ApiErrors;
import java.time.InstantSource;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// The dependencies of the history resources.
///
/// @param client of the main store
/// @param root the prefix of all keys, without a slash at its end
/// @param inMainStore whether the objects of a resource are in that store
/// @param keysOf the prefix of the applications' keys in the namespace of a UID
/// @param catalog the resources that clients are served
/// @param wallClock the time of the store, which a simulation does not advance
public record HistorySources(
        LemeClient client,
        String root,
        Predicate<GroupResource> inMainStore,
        UnaryOperator<String> keysOf,
        Supplier<ResourceCatalog> catalog,
        StorageFormat format,
        KindSchemas schemas,
        InstantSource wallClock) {

    /// @throws ApiException BadRequest if the resource is in a store of its own
    void requireInMainStore(GroupResource resource) {
        if (!inMainStore.test(resource)) {
            throw ApiErrors.badRequest(
                    ("%s have no history, because --etcd-servers-overrides puts them"
                                    + " into another store")
                            .formatted(resource));
        }
    }
}
