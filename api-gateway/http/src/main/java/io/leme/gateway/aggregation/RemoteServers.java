package io.leme.gateway.aggregation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.common.tls.Identity;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.gateway.admission.RuleSink;
import io.leme.gateway.admission.StatusEditor;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.telemetry.StateMetrics;
import io.leme.gateway.webhook.ServiceResolver;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The aggregated API servers, one for each `APIService`. Keeps their condition `Available`
/// current.
///
/// Threads: any.
public final class RemoteServers implements RuleSink, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteServers.class);
    private static final GroupVersionResource APIS =
            new GroupVersionResource("apiregistration.k8s.io", "v1", "apiservices");

    private final ObjectLookup objects;
    private final ServiceEndpoints services;
    private final ServiceResolver resolver;
    private final StatusEditor statuses;
    private final Supplier<Optional<Identity>> identity;
    private final InstantSource clock;
    private final Consumer<List<Resource>> changed;
    private final Map<String, RemoteServer> servers = new ConcurrentHashMap<>();
    private volatile Map<GroupVersion, RemoteServer> byVersion = Map.of();
    private List<Resource> published = List.of();
    private volatile boolean checking;

    /// @param identity reads the certificate of the front proxy, by which the servers know that the
    ///   names of callers are true; empty if there is none
    /// @param changed receives the resources of all servers when they have changed
    public RemoteServers(
            ObjectLookup objects,
            ServiceResolver resolver,
            StatusEditor statuses,
            Supplier<Optional<Identity>> identity,
            InstantSource clock,
            Consumer<List<Resource>> changed) {
        this.objects = objects;
        this.services = new ServiceEndpoints(objects);
        this.resolver = resolver;
        this.statuses = statuses;
        this.identity = identity;
        this.clock = clock;
        this.changed = changed;
    }

    /// Lets the checks begin. Before that it is not known which services are only simulated.
    public void startChecks() {
        checking = true;
        servers.values().forEach(RemoteServer::start);
    }

    /// The server of a group and version; empty if the gateway serves it or it is unknown.
    public Optional<RemoteServer> find(GroupVersion groupVersion) {
        return Optional.ofNullable(byVersion.get(groupVersion));
    }

    /// Whether the server of a group and version has answered, and has no resources.
    public boolean servesNothing(GroupVersion groupVersion) {
        return find(groupVersion)
                .filter(each -> each.isAvailable() && each.resources().isEmpty())
                .isPresent();
    }

    /// For metrics.
    public List<StateMetrics.ApiService> states() {
        return servers.values().stream().flatMap(each -> each.state().stream()).toList();
    }

    /// Confirms in the store that a group and version which [#find] lacks has no server.
    ///
    /// @throws ApiException ServiceUnavailable if one has just been registered
    public void requireAbsent(GroupVersion missing) {
        var name = new NamespacedName("", missing.version() + "." + missing.group());
        if (objects.find(APIS, name).flatMap(RemoteApi::of).isPresent()) {
            throw ApiErrors.retryLater(name.name() + " is not served yet");
        }
    }

    @Override
    public void put(String name, ObjectNode object) {
        Optional<RemoteApi> wanted = RemoteApi.of(object);
        RemoteServer present = servers.get(name);
        if (present != null && wanted.equals(Optional.of(present.api()))) {
            return;
        }
        wanted.ifPresentOrElse(this::start, () -> remove(name));
    }

    @Override
    public void remove(String name) {
        RemoteServer present = servers.remove(name);
        if (present != null) {
            present.close();
            publish();
        }
    }

    @Override
    public void close() {
        servers.values().forEach(RemoteServer::close);
    }

    private void start(RemoteApi api) {
        var server =
                new RemoteServer(
                        api,
                        new RemoteConnections(api, resolver, identity),
                        services,
                        this::checked);
        RemoteServer previous = servers.get(api.name());
        if (previous != null) {
            previous.close();
            server.inherit(previous);
        }
        servers.put(api.name(), server);
        publish();
        if (checking) {
            server.start();
        }
    }

    private void checked(RemoteServer server) {
        // A client that sees the condition must find the resources in discovery.
        publish();
        report(server.api(), server.availability());
    }

    /// Records in the `APIService` whether its server answers; an unchanged object is not written.
    private void report(RemoteApi api, Availability availability) {
        try {
            statuses.edit(
                    APIS,
                    new NamespacedName("", api.name()),
                    object -> {
                        // The object may name another server by now.
                        if (RemoteApi.of(object).equals(Optional.of(api))) {
                            availability.writeTo(object, clock.instant());
                        }
                    });
        } catch (ApiException failure) {
            LOG.warn(
                    "Can't update the status of APIService {}: {}",
                    api.name(),
                    failure.status().message());
        }
    }

    private synchronized void publish() {
        Map<GroupVersion, RemoteServer> present = new ConcurrentHashMap<>();
        servers.values().forEach(each -> present.put(each.api().groupVersion(), each));
        byVersion = Map.copyOf(present);
        List<Resource> resources =
                servers.values().stream()
                        .sorted(Comparator.comparing(each -> each.api().groupVersion()))
                        .<Resource>flatMap(each -> each.resources().stream())
                        .toList();
        if (!resources.equals(published)) {
            published = resources;
            changed.accept(resources);
        }
    }
}
