package io.leme.gateway.controller.endpoint;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.apiclient.ApiKind;
import io.leme.gateway.apiclient.KubeObject;
import io.leme.gateway.apiclient.Pods;
import io.leme.gateway.informer.Change;
import io.leme.gateway.informer.Controller;
import io.leme.gateway.informer.ControllerContext;
import io.leme.gateway.informer.Informer;
import io.leme.gateway.informer.ObjectIndex;
import io.leme.gateway.meta.NamespacedName;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The controller of a sync function over services, which are enqueued when they or their backends
/// change.
///
/// A sync reads all backends of a service. The changes of a large service are therefore collected
/// for a time that grows with its size, so that a rollout does not keep a processor busy with
/// syncs.
final class ServiceQueue {
    private static final int WORKERS = 2;

    /// A service with at most this many backends is synced at once.
    private static final int MAX_UNDELAYED_BACKENDS = 100;

    private static final Duration DELAY_PER_BACKEND = Duration.ofNanos(200_000);

    /// Services by the first label of their selector, which each of their pods must have.
    private static final ObjectIndex BY_SELECTOR =
            new ObjectIndex(service ->
                    labelKeys(service, service.spec().path("selector")).limit(1).toList());

    private final Informer services;
    private final Informer pods;
    private final Controller controller;

    /// Only of services that are too large to be synced at once.
    private final Map<NamespacedName, Duration> delays = new ConcurrentHashMap<>();

    ServiceQueue(ControllerContext context, String name, Consumer<NamespacedName> sync) {
        this.services = context.informer(ApiKind.SERVICE);
        this.pods = context.informer(ApiKind.POD);
        this.controller = context.controller(name, WORKERS, sync);
    }

    void watch(ControllerContext context) {
        context.listen(
                services,
                change -> {
                    delays.remove(change.object().key());
                    controller.enqueue(change.object().key());
                });
        context.listen(
                pods,
                change -> {
                    if (!(change instanceof Change.Updated(KubeObject before, KubeObject after))
                            || differ(before, after)) {
                        change.states().forEach(this::enqueueServicesOf);
                    }
                });
    }

    private static boolean differ(KubeObject before, KubeObject after) {
        return Pods.isReady(before) != Pods.isReady(after)
                || before.isTerminating() != after.isTerminating()
                || Pods.isTerminal(before) != Pods.isTerminal(after)
                || !Pods.nodeName(before).equals(Pods.nodeName(after))
                || !before.status().path("podIPs").equals(after.status().path("podIPs"))
                || !before.labels().equals(after.labels());
    }

    void enqueueServicesOf(KubeObject pod) {
        if (!SelectingService.isBackend(pod)) {
            return;
        }
        labelKeys(pod, pod.labels())
                .flatMap(label -> services.indexed(BY_SELECTOR, label).stream())
                .filter(service -> pod.matches(new SelectingService(service).selector()))
                .forEach(service -> enqueue(service.key()));
    }

    void enqueue(NamespacedName service) {
        Duration delay = delays.get(service);
        if (delay == null) {
            controller.enqueue(service);
        } else {
            controller.enqueueAfterWallTime(service, delay);
        }
    }

    /// Reads the backends for a sync, sorted by name.
    List<KubeObject> backendsOf(SelectingService service) {
        KubeObject object = service.object();
        List<KubeObject> backends = pods.select(object.namespace(), service.selector());
        backends.removeIf(pod -> !SelectingService.isBackend(pod));
        backends.sort(Comparator.comparing(KubeObject::name));
        if (backends.size() > MAX_UNDELAYED_BACKENDS) {
            delays.put(object.key(), DELAY_PER_BACKEND.multipliedBy(backends.size()));
        }
        if (backends.size() <= MAX_UNDELAYED_BACKENDS || services.get(object.key()).isEmpty()) {
            delays.remove(object.key());
        }
        return backends;
    }

    private static Stream<String> labelKeys(KubeObject object, JsonNode labels) {
        return labels.propertyStream()
                .map(label ->
                        object.namespace() + " " + label.getKey() + "=" + label.getValue().asText())
                .sorted();
    }
}
