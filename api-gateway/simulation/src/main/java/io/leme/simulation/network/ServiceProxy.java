package io.leme.simulation.network;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.informer.Controller;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.EventRecorder;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.InformerEvent;
import io.leme.controllers.informer.ObjectIndex;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.view.ServiceType;
import io.leme.machinery.view.ServiceView;
import io.leme.simulation.config.NetworkSettings;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Keeps the listeners of Services in step with the Services and their endpoints.
public final class ServiceProxy {
    static final Duration RETRY = Duration.ofSeconds(2);

    private static final int MAX_CONNECTIONS = 512;
    private static final String OTHER_PROXY = "service.kubernetes.io/service-proxy-name";

    private final ControllerContext context;
    private final boolean external;
    private final Informer services;
    private final EndpointPods pods;
    private final ProxiedPort.Dependencies dependencies;
    private final Controller controller;
    private final Map<NamespacedName, Proxied> proxied = new ConcurrentHashMap<>();

    /// @param ports by their numbers
    /// @param problems those of the last sync, which have been reported
    private record Proxied(String uid, Map<Integer, ProxiedPort> ports, Set<String> problems) {}

    private ServiceProxy(ControllerContext context, boolean external, PodServers servers) {
        this.context = context;
        this.external = external;
        this.services = context.informer(ApiKind.SERVICE);
        this.pods =
                new EndpointPods(
                        context.informer(ApiKind.ENDPOINT_SLICE),
                        context.informer(ApiKind.POD),
                        context.informer(ApiKind.NODE));
        var connections =
                new ProxyConnections(
                        pods, servers, context.clock().unscaledTimers(), MAX_CONNECTIONS);
        this.dependencies =
                new ProxiedPort.Dependencies(
                        new LoopbackListeners(), connections, pods, context.clock());
        this.controller = context.controller("proxy", 1, this::sync);
    }

    /// @param external whether node ports and load balancers listen too, and not only the Services
    ///   that are annotated
    public static void register(ControllerContext context, boolean external, PodServers servers) {

        new DeferredComponent(context, "kube-proxy", own -> begin(own, external, servers))
                .startWithService(service -> concerns(service, external));
    }

    private static void begin(ControllerContext context, boolean external, PodServers servers) {
        var self = new ServiceProxy(context, external, servers);
        self.controller.watch(
                self.services, change -> change.anyState(service -> concerns(service, external)));
        context.listen(self.pods.slices(), self::onSlice);
        context.listen(self.pods.pods(), self::onPod);
        context.onReset(() ->
                self.proxied
                        .values()
                        .forEach(
                                each -> each.ports().values().forEach(ProxiedPort::resetSessions)));
        context.onStop(self.dependencies.connections()::close);
        context.onStop(self.dependencies.listeners()::close);
    }

    /// Includes a Service that only has the condition left, so that its sync removes it.
    private static boolean concerns(KubeObject service, boolean external) {
        return (external && hasExternalPorts(service))
                || ServiceExposure.isAnnotated(service)
                || service.condition(ServiceExposure.CONDITION).exists();
    }

    private static boolean hasExternalPorts(KubeObject service) {
        return service.label(OTHER_PROXY) == null
                && (service.asService().is(ServiceType.NODE_PORT)
                        || service.asService().is(ServiceType.LOAD_BALANCER));
    }

    private void onSlice(InformerEvent change) {
        change.states()
                .forEach(slice -> ObjectIndex.serviceOf(slice).ifPresent(this::enqueueIfProxied));
    }

    /// A slice that a user writes does not change with the pods at its addresses.
    private void onPod(InformerEvent change) {
        if (proxied.isEmpty()) {
            return;
        }
        KubeObject pod = change.object();
        boolean ended = change instanceof InformerEvent.Deleted || pod.asPod().isTerminal();
        if (ended) {
            dependencies.connections().abortIf(each -> each.backend().uid().equals(pod.uid()));
        }
        if (ended
                || change instanceof InformerEvent.Added
                || change.anyState(state -> !state.status().has("podIP"))) {
            pods.servicesAt(pod).forEach(this::enqueueIfProxied);
        }
    }

    private void enqueueIfProxied(NamespacedName service) {
        if (proxied.containsKey(service)) {
            controller.enqueue(service);
        }
    }

    private void sync(NamespacedName key) {
        Optional<KubeObject> service = services.get(key).filter(found -> concerns(found, external));
        Proxied known = proxied.get(key);
        if (known != null && !service.map(KubeObject::uid).equals(Optional.of(known.uid()))) {
            proxied.remove(key);
            known.ports().values().forEach(ProxiedPort::close);
            dependencies.connections().abortIf(each -> each.service().equals(key));
        }
        service.ifPresent(found -> {
            Proxied state =
                    proxied.computeIfAbsent(
                            key,
                            _ ->
                                    new Proxied(
                                            found.uid(),
                                            new ConcurrentHashMap<>(),
                                            new HashSet<>()));
            report(found, expose(found, state.ports()), state.problems());
        });
    }

    private ServiceExposure expose(KubeObject service, Map<Integer, ProxiedPort> ports) {
        JsonNode specs = service.asService().ports();
        Set<Integer> removed = new HashSet<>(ports.keySet());
        specs.valueStream()
                .filter(ServiceView::isTcp)
                .forEach(spec -> removed.remove(spec.path("port").asInt()));
        removed.forEach(number -> Objects.requireNonNull(ports.remove(number)).close());

        var exposure = new ServiceExposure(service, external && hasExternalPorts(service));
        for (JsonNode spec : specs) {
            if (ServiceView.isTcp(spec)) {
                ProxiedPort port =
                        ports.computeIfAbsent(
                                spec.path("port").asInt(),
                                _ -> new ProxiedPort(service.key(), dependencies));
                port.update(service.spec(), spec.path("name").asText(""));
                exposure.expose(spec, port);
            } else {
                exposure.skip(spec);
            }
        }
        return exposure;
    }

    private void report(KubeObject service, ServiceExposure exposure, Set<String> reported) {
        ApiClient client = context.clientOf("service-controller");
        EventRecorder events = context.events(client, "kube-proxy");
        exposure.problems().stream()
                .filter(reported::add)
                .forEach(problem -> events.warning(service, "FailedToListen", problem));
        reported.retainAll(exposure.problems());
        client.updateStatus(service, exposure.status(context.now()));
        exposure.newAddress()
                .ifPresent(address ->
                        events.normal(
                                service,
                                "SimulatedLoadBalancer",
                                "The load balancer is simulated. It listens on "
                                        + address
                                        + " because of "
                                        + NetworkSettings.PROXY_FLAG));
        if (exposure.hasFailed()) {
            controller.enqueueAfterWallTime(service.key(), RETRY);
        }
    }
}
