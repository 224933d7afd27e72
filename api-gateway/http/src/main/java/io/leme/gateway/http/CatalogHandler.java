package io.leme.gateway.http;

import io.leme.gateway.registry.ResourceCatalog;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A handler whose documents are built from the resource catalog, and rebuilt when the catalog
/// changes.
///
/// Threads: any. Two threads that see a new catalog at once may both build the documents, which are
/// equal.
///
/// @param <H> the handler for one catalog
public final class CatalogHandler<H extends Handler> implements Handler {
    private final Supplier<ResourceCatalog> catalogs;
    private final BiFunction<ResourceCatalog, @Nullable H, H> factory;
    private volatile @Nullable Current<H> current;

    private record Current<H>(ResourceCatalog catalog, H handler) {}

    /// @param factory creates the handler from the catalog and the previous handler, if there is
    ///   one
    public CatalogHandler(
            Supplier<ResourceCatalog> catalogs,
            BiFunction<ResourceCatalog, @Nullable H, H> factory) {
        this.catalogs = catalogs;
        this.factory = factory;
    }

    @Override
    public Reply handle(Exchange exchange) {
        ResourceCatalog catalog = catalogs.get();
        Current<H> known = current;
        if (known == null || known.catalog() != catalog) {
            H handler = factory.apply(catalog, known == null ? null : known.handler());
            known = new Current<>(catalog, handler);
            current = known;
        }
        return known.handler().handle(exchange);
    }
}
