package io.leme.gateway.server;

import io.leme.common.top.TrafficMeter;
import io.leme.gateway.config.ServerSettings;
import io.leme.gateway.history.store.ServedStore;
import io.leme.gateway.history.store.StoreResource;
import io.leme.gateway.history.store.StoreSources;
import io.leme.gateway.history.store.StoresHandler;
import io.leme.gateway.http.Handler;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Connects the resource `stores` with the stores of the gateway.
///
/// @param nanoTime measures traffic
public record StoresWiring(InstantSource wallClock, LongSupplier nanoTime) {
    private static final String MAIN = "main";

    /// Serves `stores` if the gateway has a history or a console. Otherwise it would be the only
    /// resource of a group that kube-apiserver does not have.
    ///
    /// @param catalog the resources that clients are served
    /// @param serve adds resources to that catalog
    /// @return the handler in the place of `routes`
    public Handler before(
            Handler routes,
            ServerSettings settings,
            ResourceStores stores,
            Supplier<ResourceCatalog> catalog,
            Consumer<List<Resource>> serve) {
        if (!settings.storage().history().isOn() && !settings.serving().browsers().console()) {
            return routes;
        }
        List<ServedStore> served = new ArrayList<>();
        stores.clients()
                .forEach((endpoints, client) ->
                        served.add(
                                new ServedStore(
                                        name(settings, endpoints),
                                        client,
                                        resource -> stores.endpointsOf(resource).equals(endpoints),
                                        new TrafficMeter(nanoTime, ThreadLocalRandom::current))));
        var sources =
                new StoreSources(
                        served,
                        settings.store().prefix() + "/",
                        catalog,
                        stores.metrics(),
                        wallClock,
                        nanoTime);
        var resource = new StoreResource(sources);
        serve.accept(List.of(resource));
        return new StoresHandler(sources, resource, routes);
    }

    /// A store of overrides has the name of its first resource in the alphabet.
    private static String name(ServerSettings settings, List<String> endpoints) {
        if (endpoints.equals(settings.store().endpoints())) {
            return MAIN;
        }
        return settings.storage().overrides().entrySet().stream()
                .filter(override -> override.getValue().equals(endpoints))
                .map(override -> override.getKey().toString().replace("*", "all"))
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }
}
