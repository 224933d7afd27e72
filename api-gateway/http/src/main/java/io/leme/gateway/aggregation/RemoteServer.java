package io.leme.gateway.aggregation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.outbound.OutboundRequest;
import io.leme.gateway.outbound.OutboundResponse;
import io.leme.gateway.telemetry.StateMetrics;
import io.leme.machinery.backend.ServiceBackend;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.workqueue.ExponentialBackoff;
import io.leme.machinery.workqueue.QueueThreads;
import io.leme.machinery.workqueue.WorkQueue;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// An aggregated API server, for one of its groups and versions. A thread checks every few seconds
/// whether it answers.
///
/// Threads: any.
public final class RemoteServer implements AutoCloseable {
    private static final Duration WHILE_AVAILABLE = Duration.ofSeconds(30);

    /// Short, because a test may send the port of a simulated pod to a program at any time.
    private static final Duration WHILE_SIMULATED = Duration.ofSeconds(1);

    private static final ExponentialBackoff WHILE_MISSING =
            ExponentialBackoff.upTo(Duration.ofSeconds(1));
    private static final int MAX_RESOURCE_LIST_BYTES = 1 << 20;

    /// How often a check asks for an address, so that one broken endpoint does not fail it.
    private static final int ADDRESS_DRAWS = 5;

    private final RemoteApi api;
    private final RemoteConnections connections;
    private final ServiceEndpoints service;
    private final Consumer<RemoteServer> checked;
    private final WorkQueue<String> checks;
    private final RemoteClient requests;
    private final RemoteOpenApi openApi;
    private final Map<String, Long> outages = new ConcurrentHashMap<>();
    private volatile Availability availability = Availability.NOT_CHECKED;
    private volatile List<RemoteResource> resources = List.of();

    /// At the last check, also if that was before a change of the `APIService`.
    private volatile boolean wasAvailable;

    /// @param checked called after each check by its thread
    RemoteServer(
            RemoteApi api,
            RemoteConnections connections,
            ServiceEndpoints service,
            Consumer<RemoteServer> checked) {
        this.api = api;
        this.connections = connections;

        this.service = service;
        this.checked = checked;
        this.requests = new RemoteClient(api, connections);
        this.openApi = new RemoteOpenApi(requests);
        this.checks =
                new WorkQueue<>(QueueThreads.virtual("api-checks"), 1, WHILE_MISSING, _ -> check());
    }

    /// Keeps the resources of the server before a change of the `APIService` until this one has
    /// answered, because a namespace that is deleted meanwhile would leave their objects behind. To
    /// be called before [#start].
    void inherit(RemoteServer previous) {
        outages.putAll(previous.outages);
        wasAvailable = previous.wasAvailable;
        resources =
                previous.resources.stream()
                        .map(each ->
                                new RemoteResource(each.definition(), requests, each.openApi()))
                        .toList();
    }

    void start() {
        checks.add(api.name());
    }

    RemoteApi api() {
        return api;
    }

    Availability availability() {
        return availability;
    }

    public boolean isAvailable() {
        return availability.available();
    }

    /// The warning for a server that is only simulated; empty for all others.
    public Optional<String> simulationNotice() {
        return Optional.of(availability)
                .filter(Availability.SIMULATED::equals)
                .map(Availability::message);
    }

    /// Empty before the first check.
    Optional<StateMetrics.ApiService> state() {
        return availability.equals(Availability.NOT_CHECKED)
                ? Optional.empty()
                : Optional.of(
                        new StateMetrics.ApiService(
                                api.name(), isAvailable(), Map.copyOf(outages)));
    }

    /// Its resources when it last answered.
    List<RemoteResource> resources() {
        return resources;
    }

    /// For the requests of callers. The server must have been available.
    public RemoteConnections connections() {
        return connections;
    }

    @Override
    public void close() {
        checks.close();
    }

    /// A check that can't be made, because the store can't be read, leaves the last result.
    ///
    /// @return whether the server has answered
    private boolean check() throws InterruptedException {
        checks.addAfter(api.name(), WHILE_AVAILABLE);
        Optional<Availability> fault = service.fault(api.service());
        Availability found = fault.isPresent() ? fault.get() : discover();
        if (wasAvailable && !found.available()) {
            outages.merge(found.reason(), 1L, Long::sum);
        }
        wasAvailable = found.available();
        availability = found;
        checked.accept(this);
        return isAvailable();
    }

    private Availability discover() throws InterruptedException {
        Set<OutboundRequest> probes = new LinkedHashSet<>();
        try {
            if (connections.backend() instanceof ServiceBackend.SimulatedPod pod) {
                return standInFor(pod);
            }
            connections.enable();
            for (int i = 0; i < ADDRESS_DRAWS; i++) {
                probes.add(requests.request(api.path()));
            }
        } catch (IOException unresolved) {
            return failed(String.valueOf(unresolved.getMessage()));
        }

        Availability last = availability;
        for (OutboundRequest probe : probes) {
            last = discoverAt(probe);
            if (last.available()) {
                break;
            }
        }
        return last;
    }

    /// Without resources, no client and no controller asks for anything of the group.
    private Availability standInFor(ServiceBackend.SimulatedPod pod) {
        if (pod.strict()) {
            return failed("no container runs in the simulated pod " + pod.pod());
        }
        resources = List.of();
        pod.notices().accept("APIService " + api.name() + ": " + Availability.SIMULATED.message());
        checks.addAfter(api.name(), WHILE_SIMULATED);
        return Availability.SIMULATED;
    }

    private Availability discoverAt(OutboundRequest probe) throws InterruptedException {
        try {
            OutboundResponse<byte[]> answer = requests.send(probe, MAX_RESOURCE_LIST_BYTES);
            ObjectNode list = JsonText.parseStored(RemoteClient.body(answer));
            resources = RemoteResource.read(list, requests, openApi.refresh());
            return Availability.PASSED;
        } catch (IOException failure) {
            return failed(
                    "failing or missing response from %s: %s"
                            .formatted(probe.url(), failure.getMessage()));
        }
    }

    private static Availability failed(String why) {
        return Availability.missing("FailedDiscoveryCheck", why);
    }
}
