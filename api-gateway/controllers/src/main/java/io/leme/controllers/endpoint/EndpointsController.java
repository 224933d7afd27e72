package io.leme.controllers.endpoint;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.EventRecorder;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.InformerEvent;
import io.leme.controllers.owner.PodControl;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Lists the backends of each service with a selector in the Endpoints of its name, and deletes the
/// Endpoints of a service that is deleted.
public final class EndpointsController {
    private static final int MAX_ADDRESSES = 1000;
    private static final String OVER_CAPACITY = "endpoints.kubernetes.io/over-capacity";
    private static final String MANAGED_BY = "endpoints.kubernetes.io/managed-by";
    private static final String MANAGER = "endpoint-controller";

    private final ApiClient client;
    private final EventRecorder events;
    private final Informer services;
    private final Informer endpoints;
    private final ServiceQueue queue;

    /// Deleted services whose Endpoints are still to be deleted. Other hand-written Endpoints
    /// without a service stay, because their service may be created next.
    private final Set<NamespacedName> deletedServices = ConcurrentHashMap.newKeySet();

    private EndpointsController(ControllerContext context) {
        this.client = context.clientOf(MANAGER);
        this.events = context.events(client, MANAGER);
        this.services = context.informer(ApiKind.SERVICE);
        this.endpoints = context.informer(ApiKind.ENDPOINTS);
        this.queue = new ServiceQueue(context, "endpoints", this::sync);
    }

    public static void register(ControllerContext context) {
        new EndpointsController(context).watch(context);
    }

    private void watch(ControllerContext context) {
        context.listen(
                services,
                change -> {
                    if (change instanceof InformerEvent.Deleted(KubeObject service)) {
                        deletedServices.add(service.key());
                    } else {
                        deletedServices.remove(change.object().key());
                    }
                });
        queue.watch(context);
        context.onReset(deletedServices::clear);
        context.listen(endpoints, change -> queue.enqueue(change.object().key()));
    }

    /// Endpoints keep this controller's label when a user takes them over, but then list no pods.
    private static boolean isDerived(KubeObject endpoints) {
        return MANAGER.equals(endpoints.label(MANAGED_BY))
                && endpoints.tree().path("subsets").findParents("ip").stream()
                        .allMatch(address -> address.has("targetRef"));
    }

    private void sync(NamespacedName key) {
        Optional<KubeObject> service = services.get(key);
        if (service.isPresent()) {
            service.flatMap(SelectingService::of).ifPresent(this::publish);
            return;
        }
        boolean deleted = deletedServices.contains(key);
        endpoints
                .get(key)
                .filter(left -> deleted || isDerived(left))
                // The informer may not show yet that both were created again.
                .filter(_ -> client.find(ApiKind.SERVICE, key).isEmpty())
                .ifPresent(client::delete);
        if (deleted) {
            deletedServices.remove(key);
        }
    }

    private void publish(SelectingService service) {
        NamespacedName key = service.object().key();
        List<EndpointSubset> subsets = subsetsOf(service);
        Optional<KubeObject> existing = endpoints.get(key);
        try {
            if (existing.isPresent()) {
                client.update(existing.get(), changed -> fill(changed, service, subsets));
            } else {
                ObjectNode created = ApiKind.ENDPOINTS.newObject(key.namespace(), key.name());
                fill(created, service, subsets);
                client.createIfAbsent(ApiKind.ENDPOINTS, created);
            }
        } catch (ApiException refused) {
            if (!PodControl.isNamespaceTerminating(refused)) {
                report(key, existing, refused);
                throw refused;
            }
        }
    }

    private void report(NamespacedName key, Optional<KubeObject> existing, ApiException refused) {
        String cause = key + ": " + refused.getMessage();
        if (existing.isEmpty()) {
            ObjectNode missing = ApiKind.ENDPOINTS.newObject(key.namespace(), key.name());
            events.warning(
                    new KubeObject(ApiKind.ENDPOINTS, missing),
                    "FailedToCreateEndpoint",
                    "Failed to create endpoint for service " + cause);
        } else if (!refused.is(StatusReason.CONFLICT) && !refused.is(StatusReason.NOT_FOUND)) {
            events.warning(
                    existing.get(), "FailedToUpdateEndpoint", "Failed to update endpoint " + cause);
        }
    }

    /// Endpoints have only the primary family, and can't mark an address as terminating.
    private List<EndpointSubset> subsetsOf(SelectingService service) {
        String family = service.families().getFirst();
        boolean needsPorts = !service.object().asService().ports().isEmpty();
        List<KubeObject> published = endpoints.get(service.object().key()).stream().toList();
        List<EndpointSubset> single = new ArrayList<>();
        for (KubeObject pod : queue.backendsOf(service, published)) {
            Optional<String> ip = SelectingService.addressOf(pod, family);
            List<BackendPort> ports = service.portsOf(pod);
            if (ip.isEmpty() || (needsPorts && ports.isEmpty())) {
                continue;
            }
            List<JsonNode> address = List.of(service.describe(pod).put("ip", ip.get()));
            if (service.publishesNotReady() || (pod.asPod().isReady() && !pod.isTerminating())) {
                single.add(new EndpointSubset(ports, address, List.of()));
            } else if (!pod.isTerminating()) {
                single.add(new EndpointSubset(ports, List.of(), address));
            }
        }
        return EndpointSubset.repack(single);
    }

    private static void fill(
            ObjectNode object, SelectingService service, List<EndpointSubset> subsets) {
        ObjectNode metadata = ObjectMeta.of(object).writable();
        metadata.set("labels", service.inheritedLabels().put(MANAGED_BY, MANAGER));
        if (metadata.path("annotations") instanceof ObjectNode annotations) {
            annotations.remove(List.of(OVER_CAPACITY, SliceWriter.TRIGGER_TIME));
        }
        if (subsets.stream().mapToInt(EndpointSubset::size).sum() > MAX_ADDRESSES) {
            metadata.withObjectProperty("annotations").put(OVER_CAPACITY, "truncated");
        }
        object.remove("subsets");
        EndpointSubset.truncate(subsets, MAX_ADDRESSES)
                .forEach(subset -> object.withArrayProperty("subsets").add(subset.toJson()));
    }
}
