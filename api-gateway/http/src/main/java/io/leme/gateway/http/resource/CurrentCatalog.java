package io.leme.gateway.http.resource;

import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.generic.UnservedKinds;
import io.leme.machinery.clock.WaitLimit;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/// Waits for a catalog that serves a custom resource as its definition in the store says.
///
/// @param catalogs supplies the latest catalog, which follows the definitions with a delay
record CurrentCatalog(Supplier<ResourceCatalog> catalogs) {
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(3);
    private static final Duration POLL = Duration.ofMillis(5);

    /// @throws ApiException ServiceUnavailable if the catalog stays behind
    ResourceCatalog await(GroupVersionResource path) {
        var limit = new WaitLimit(LONGEST_WAIT);
        while (true) {
            ResourceCatalog catalog = catalogs.get();
            try {
                requireCurrent(catalog, path);
                return catalog;
            } catch (ApiException outdated) {
                if (!outdated.is(StatusReason.SERVICE_UNAVAILABLE) || !awaitNext(catalog, limit)) {
                    throw outdated;
                }
            }
        }
    }

    private static void requireCurrent(ResourceCatalog catalog, GroupVersionResource path) {
        if (catalog.find(path).isEmpty()) {
            new UnservedKinds(catalog).requireAbsent(path);
        }
        List<Resource> versions = catalog.versionsOf(path.groupResource());
        if (!versions.isEmpty()) {
            versions.getLast().confirmDefinition();
        }
    }

    private boolean awaitNext(ResourceCatalog known, WaitLimit limit) {
        try {
            while (catalogs.get().equals(known) && !limit.isOver()) {
                Thread.sleep(POLL);
            }
            return !limit.isOver();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
