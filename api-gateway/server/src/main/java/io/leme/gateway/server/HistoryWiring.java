package io.leme.gateway.server;

import io.leme.client.LemeClient;
import io.leme.common.top.TrafficMeter;
import io.leme.gateway.config.ServerSettings;
import io.leme.gateway.config.StoreAccess;
import io.leme.gateway.history.HistoryHandler;
import io.leme.gateway.history.HistorySources;
import io.leme.gateway.history.store.MetricsReader;
import io.leme.gateway.history.store.ServedStore;
import io.leme.gateway.history.store.SourceLagHandler;
import io.leme.gateway.history.store.StatusHandler;
import io.leme.gateway.history.store.StoreHealth;
import io.leme.gateway.history.store.StoreResource;
import io.leme.gateway.history.store.StoreSources;
import io.leme.gateway.history.store.StoreSurvey;
import io.leme.gateway.history.store.StoresHandler;
import io.leme.gateway.http.Handler;
import io.leme.gateway.keys.store.SpaceLayout;
import io.leme.machinery.meta.GroupResource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.Supplier;

/// Connects the API group `history.leme.io` and the path of `leme status` with the stores.
record HistoryWiring(
        ServerSettings settings,
        ResourceStores stores,
        Supplier<Map<GroupResource, Map<String, Long>>> usage,
        ServedCatalog catalog,
        WiringContext context) {
    /// Adds the resources that are served to the catalog, and returns the handler that replaces
    /// `routes`. `stores` is served only with a history or a console, because it would otherwise be
    /// the only resource of a group that kube-apiserver does not have.
    Handler before(Handler routes) {
        Handler all = withResources(routes);
        // Only a read-only gateway runs on a standby whose reads do not ask the source.
        if (settings.api().activity().writable()) {
            return all;
        }
        LemeClient main =
                Objects.requireNonNull(stores.clients().get(settings.store().endpoints()));
        return new SourceLagHandler(
                main.maintenance()::followProgressAsync, context.nanoTime(), all);
    }

    private Handler withResources(Handler routes) {
        var status = new StatusHandler(this::survey, routes);
        if (settings.storage().history().isOn()) {
            return withStores(withHistory(status));
        }
        return settings.serving().browsers().console() ? withStores(status) : status;
    }

    private List<StoreHealth> survey() {
        StoreAccess access = settings.store();
        Function<String, LemeClient> clients =
                url -> StoreConnection.to(access.at(List.of(url)), context.wallClock()).client();
        try (var metrics = new MetricsReader(access.authority(), access.identity())) {
            Map<String, StoreSurvey> surveys = new TreeMap<>();
            for (List<String> endpoints : stores.clients().keySet()) {
                surveys.put(name(endpoints), new StoreSurvey(endpoints, clients, metrics));
            }
            return surveys.entrySet().stream()
                    .map(each -> each.getValue().health(each.getKey()))
                    .toList();
        }
    }

    private Handler withHistory(Handler routes) {
        List<String> main = settings.store().endpoints();
        var sources =
                new HistorySources(
                        Objects.requireNonNull(stores.clients().get(main)),
                        settings.store().prefix(),
                        resource -> stores.endpointsOf(resource).equals(main),
                        uid ->
                                new SpaceLayout(SpaceLayout.root(settings.store().prefix()), uid)
                                        .keys()
                                        .toStringUtf8(),
                        catalog::enabled,
                        stores.format(),
                        context.schemas(),
                        context.wallClock());
        var handler = new HistoryHandler(sources, context.clock(), routes);
        catalog.addComputed(handler.resources());
        return handler;
    }

    private Handler withStores(Handler routes) {
        var sources =
                new StoreSources(
                        stores.clients().keySet().stream().map(this::served).toList(),
                        settings.store().prefix() + "/",
                        catalog::enabled,
                        usage,
                        stores.metrics(),
                        context.wallClock(),
                        context.nanoTime());
        var resource = new StoreResource(sources);
        catalog.addComputed(List.of(resource));
        return new StoresHandler(sources, resource, routes);
    }

    private ServedStore served(List<String> endpoints) {
        return new ServedStore(
                name(endpoints),
                Objects.requireNonNull(stores.clients().get(endpoints)),
                resource -> stores.endpointsOf(resource).equals(endpoints),
                new TrafficMeter(context.nanoTime(), ThreadLocalRandom::current));
    }

    /// A store of overrides has the name of its first resource in the alphabet.
    private String name(List<String> endpoints) {
        if (endpoints.equals(settings.store().endpoints())) {
            return "main";
        }
        return settings.storage().overrides().entrySet().stream()
                .filter(override -> override.getValue().equals(endpoints))
                .map(override -> override.getKey().toString().replace("*", "all"))
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }
}
