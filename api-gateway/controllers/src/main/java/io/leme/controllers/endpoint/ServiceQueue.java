package io.leme.controllers.endpoint;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.informer.Controller;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.InformerEvent;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// Calls a sync function for each service that changes, or whose backends change. A sync reads all
/// backends, so those of a large service are paced.
final class ServiceQueue {
    private static final int WORKERS = 2;

    /// For pacing, a backend counts as this many pods, because a sync also builds its endpoint.
    private static final int COST_PER_BACKEND = 5;

    private final Informer services;
    private final Informer pods;
    private final Controller controller;

    /// The number of backends of each service at its last sync.
    private final Map<NamespacedName, Integer> sizes = new ConcurrentHashMap<>();

    ServiceQueue(ControllerContext context, String name, Consumer<NamespacedName> sync) {
        this.services = context.informer(ApiKind.SERVICE);
        this.pods = context.informer(ApiKind.POD);
        this.controller = context.controller(name, WORKERS, sync);
    }

    void watch(ControllerContext context) {
        context.listen(
                services,
                change -> {
                    sizes.remove(change.object().key());
                    controller.enqueue(change.object().key());
                });
        context.listen(
                pods,
                change -> {
                    if (!(change
                                    instanceof
                                    InformerEvent.Updated(KubeObject before, KubeObject after))
                            || differ(before, after)) {
                        change.states().forEach(this::enqueueServicesOf);
                    }
                });
    }

    private static boolean differ(KubeObject before, KubeObject after) {
        return before.asPod().isReady() != after.asPod().isReady()
                || before.isTerminating() != after.isTerminating()
                || before.asPod().isTerminal() != after.asPod().isTerminal()
                || !before.asPod().nodeName().equals(after.asPod().nodeName())
                || !before.status().path("podIPs").equals(after.status().path("podIPs"))
                || !before.labels().equals(after.labels());
    }

    void enqueueServicesOf(KubeObject pod) {
        if (SelectingService.isBackend(pod)) {
            services.selecting(pod).forEach(service -> enqueue(service.key()));
        }
    }

    void enqueue(NamespacedName service) {
        controller.enqueuePaced(service, COST_PER_BACKEND * sizes.getOrDefault(service, 0));
    }

    /// Reads the backends for a sync, sorted by name. A pod that can't be read counts in its last
    /// known state. Without one, it fails the syncs of the services that list it, so that it is not
    /// withdrawn.
    ///
    /// @param published the present Endpoints or slices
    List<KubeObject> backendsOf(SelectingService service, List<KubeObject> published) {
        KubeObject object = service.object();
        List<KubeObject> backends =
                Informer.ignoringUnreadable(
                        () -> pods.select(object.namespace(), object.podSelector()));
        if (pods.hasUnreadable()) {
            published.forEach(this::requireKnownTargets);
        }
        backends.removeIf(pod -> !SelectingService.isBackend(pod));
        backends.sort(Comparator.comparing(KubeObject::name));
        sizes.put(object.key(), backends.size());
        if (services.get(object.key()).isEmpty()) {
            sizes.remove(object.key());
        }
        return backends;
    }

    private void requireKnownTargets(KubeObject published) {
        for (JsonNode target : published.tree().findValues("targetRef")) {
            String name = target.path("name").asText("");
            if (Informer.ignoringUnreadable(() -> pods.get(published.namespace(), name))
                    .isEmpty()) {
                // Throws unless the pod is gone.
                var _ = pods.get(published.namespace(), name);
            }
        }
    }
}
