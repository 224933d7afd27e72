package io.leme.gateway.server;

import io.leme.client.LemeClient;
import io.leme.gateway.config.ServerSettings;
import io.leme.gateway.history.HistoryGroup;
import io.leme.gateway.history.HistoryHandler;
import io.leme.gateway.history.HistorySources;
import io.leme.gateway.http.Handler;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.codec.schema.KindSchemas;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Connects the API group of the history with the main store.
public final class HistoryWiring {
    private final HistorySources sources;

    private HistoryWiring(HistorySources sources) {
        this.sources = sources;
    }

    /// Empty if the gateway does not serve the group.
    ///
    /// @param client of the main store
    /// @param catalog the resources that clients are served
    public static Optional<HistoryWiring> of(
            ServerSettings settings,
            LemeClient client,
            ResourceStores stores,
            Supplier<ResourceCatalog> catalog,
            KindSchemas schemas,
            InstantSource wallClock) {
        if (!settings.storage().history().isOn()) {
            return Optional.empty();
        }
        return Optional.of(
                new HistoryWiring(
                        new HistorySources(
                                client,
                                settings.store().prefix(),
                                resource ->
                                        stores.endpointsOf(resource)
                                                .equals(settings.store().endpoints()),
                                catalog,
                                stores.format(),
                                schemas,
                                wallClock)));
    }

    public List<Resource> resources() {
        return HistoryGroup.resources(sources);
    }

    /// @param clock of the timestamps in objects
    public Handler before(Handler routes, InstantSource clock) {
        return new HistoryHandler(sources, clock, routes);
    }
}
