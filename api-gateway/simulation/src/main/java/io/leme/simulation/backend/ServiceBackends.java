package io.leme.simulation.backend;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.EventRecorder;
import io.leme.controllers.informer.ObjectIndex;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.backend.ServiceBackend;
import io.leme.machinery.backend.ServiceBackend.LocalProgram;
import io.leme.machinery.backend.SimulatedServices;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;
import io.leme.machinery.view.PodPhase;
import io.leme.machinery.view.PodView;
import io.leme.machinery.view.ServiceType;
import io.leme.machinery.view.ServiceView;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Finds the backend of a Service. It reads the Service from the server, and selects the pods
/// itself, so that an annotation, or a rollout that a client has seen finish, holds for the next
/// request.
///
/// Threads: any.
public final class ServiceBackends implements SimulatedServices {
    private static final String SLICE_CONTROLLER = "endpointslice-controller.k8s.io";

    private final ControllerContext context;
    private final LocalPorts localPorts;
    private final boolean strict;
    private volatile @Nullable Prepared prepared;

    private record Prepared(ApiClient client, StandInNotices notices) {}

    private record Endpoint(KubeObject pod, int port) {}

    public ServiceBackends(ControllerContext context, LocalPorts localPorts, boolean strict) {
        this.context = context;
        this.localPorts = localPorts;
        this.strict = strict;
        context.onReset(
                () -> Optional.ofNullable(prepared).ifPresent(used -> used.notices().forget()));
    }

    @Override
    public Optional<ServiceBackend> backend(NamespacedName name, int port) throws IOException {
        Optional<KubeObject> service =
                prepared().client().find(ApiKind.SERVICE, name).filter(this::leadsToItsPodsOnly);
        Optional<JsonNode> servicePort =
                service.stream()
                        .flatMap(PodPorts::ofService)
                        .filter(each -> each.path("port").asInt() == port)
                        .findFirst();
        if (servicePort.isEmpty()) {
            return Optional.empty();
        }
        List<Endpoint> ready = ready(service.orElseThrow(), servicePort.get());
        if (ready.isEmpty()) {
            throw new IOException("no endpoints available for service \"" + name.name() + "\"");
        }
        return choose(service.orElseThrow(), ready);
    }

    /// A program is preferred to a real pod, and that to a simulated one.
    private Optional<ServiceBackend> choose(KubeObject service, List<Endpoint> ready)
            throws IOException {
        List<Endpoint> simulated = ready.stream().filter(this::isSimulated).toList();
        for (Endpoint each : simulated) {
            Optional<LocalProgram> program =
                    localPorts.find(
                            each.pod(),
                            each.port(),
                            cached -> cached.key().equals(service.key()) ? service : cached);
            if (program.isPresent()) {
                return Optional.of(program.get());
            }
        }
        if (simulated.size() < ready.size()) {
            return Optional.empty();
        }
        Endpoint chosen = simulated.get(context.random().nextInt(simulated.size()));
        StandInNotices all = prepared().notices();
        Consumer<String> notices = message -> all.record(service, message);
        var webhook =
                new PodWebhook(
                        service,
                        localPorts.podAndWorkload(chosen.pod()).toList(),
                        chosen.port(),
                        strict,
                        notices);
        return Optional.of(
                new ServiceBackend.SimulatedPod(chosen.pod().key(), strict, webhook, notices));
    }

    private boolean leadsToItsPodsOnly(KubeObject service) {
        ServiceView view = service.asService();
        if (view.selector().isEmpty() || view.isHeadless() || view.is(ServiceType.EXTERNAL_NAME)) {
            return false;
        }
        return context
                .informer(ApiKind.ENDPOINT_SLICE)
                .indexed(ObjectIndex.SERVICE, service.key().path())
                .stream()
                .map(slice -> slice.label("endpointslice.kubernetes.io/managed-by"))
                .allMatch(SLICE_CONTROLLER::equals);
    }

    private List<Endpoint> ready(KubeObject service, JsonNode servicePort) {
        boolean unready = service.spec().path("publishNotReadyAddresses").asBoolean();
        List<Endpoint> ready = new ArrayList<>();
        for (KubeObject pod :
                context.informer(ApiKind.POD).select(service.namespace(), service.podSelector())) {
            PodView view = pod.asPod();
            if (unready ? view.is(PodPhase.RUNNING) : view.isActive() && view.isReady()) {
                new PodPorts(pod)
                        .target(servicePort)
                        .ifPresent(port -> ready.add(new Endpoint(pod, port)));
            }
        }
        return ready;
    }

    private boolean isSimulated(Endpoint endpoint) {
        return context.informer(ApiKind.NODE)
                .get("", endpoint.pod().asPod().nodeName())
                .filter(node -> node.asNode().isSimulated())
                .isPresent();
    }

    /// The first call may come before the components have started, and so waits for the informers.
    private synchronized Prepared prepared() throws InterruptedIOException {
        if (prepared != null) {
            return prepared;
        }
        context.informers(ApiKind.POD, ApiKind.NODE, ApiKind.SERVICE, ApiKind.ENDPOINT_SLICE);
        context.informer(ApiKind.REPLICA_SET);
        LocalPorts.WORKLOADS.forEach(context::informer);
        if (!context.tryAwaitWrites()) {
            throw new InterruptedIOException("interrupted while the pods were read");
        }
        // No webhook is asked about the gateway's writes, so an event causes no further one.
        ApiClient client = context.client(User.GATEWAY);
        var notices = new StandInNotices(context.events(client, "simulation"), context.clock());
        prepared = new Prepared(client, notices);
        return prepared;
    }

    /// Records on a Service that the simulation has answered for its pods. A message is repeated at
    /// most once in [#INTERVAL].
    ///
    /// Threads: any.
    static final class StandInNotices {
        private static final String REASON = "SimulatedService";

        private static final Duration INTERVAL = Duration.ofMinutes(10);
        private static final int MAX_REMEMBERED = 1024;

        private final EventRecorder events;
        private final InstantSource clock;
        private final SequencedMap<Notice, Instant> recorded = new LinkedHashMap<>();

        private record Notice(String serviceUid, String message) {}

        StandInNotices(EventRecorder events, InstantSource clock) {
            this.events = events;
            this.clock = clock;
        }

        void record(KubeObject service, String message) {
            if (isDue(new Notice(service.uid(), message))) {
                events.warning(service, REASON, message);
            }
        }

        /// For a reset, which removes the events.
        synchronized void forget() {
            recorded.clear();
        }

        private synchronized boolean isDue(Notice notice) {
            Instant now = clock.instant();
            Instant last = recorded.get(notice);
            if (last != null && now.isBefore(last.plus(INTERVAL))) {
                return false;
            }
            recorded.putLast(notice, now);
            if (recorded.size() > MAX_REMEMBERED) {
                recorded.pollFirstEntry();
            }
            return true;
        }
    }
}
