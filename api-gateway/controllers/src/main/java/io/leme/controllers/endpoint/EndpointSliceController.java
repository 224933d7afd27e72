package io.leme.controllers.endpoint;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.EventRecorder;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.ObjectIndex;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Lists the backends of each service with a selector in EndpointSlices. The service owns them, so
/// the garbage collector deletes them with it.
public final class EndpointSliceController {
    private static final int MAX_ENDPOINTS_PER_SLICE = 100;
    private static final String ZONE = "topology.kubernetes.io/zone";

    private final Informer services;
    private final Informer nodes;
    private final EventRecorder events;
    private final SliceWriter writer;
    private final ServiceQueue queue;

    private EndpointSliceController(ControllerContext context) {
        ApiClient client = context.clientOf("endpointslice-controller");
        this.services = context.informer(ApiKind.SERVICE);
        this.nodes = context.informer(ApiKind.NODE);
        this.events = context.events(client, "endpoint-slice-controller");
        this.writer =
                new SliceWriter(
                        context,
                        client,
                        "endpointslice-controller.k8s.io",
                        MAX_ENDPOINTS_PER_SLICE);
        this.queue = new ServiceQueue(context, "endpointslice", this::sync);
    }

    public static void register(ControllerContext context) {
        new EndpointSliceController(context).watch(context);
    }

    private void watch(ControllerContext context) {
        queue.watch(context);
        writer.listen(context, queue::enqueue);
        Informer pods = context.informer(ApiKind.POD);
        context.listen(
                nodes,
                change -> {
                    if (change.affects(node -> node.label(ZONE))) {
                        pods.indexed(ObjectIndex.NODE_NAME, change.object().name())
                                .forEach(queue::enqueueServicesOf);
                    }
                });
    }

    private void sync(NamespacedName key) {
        services.get(key).flatMap(SelectingService::of).ifPresent(this::publish);
    }

    private void publish(SelectingService service) {
        List<KubeObject> backends =
                queue.backendsOf(service, writer.slicesOf(service.object().key()));
        List<SliceContent> wanted = new ArrayList<>();
        service.families().forEach(family -> wanted.addAll(contents(service, backends, family)));
        try {
            writer.write(
                    service.object(),
                    service.inheritedLabels(),
                    annotations -> annotations.remove(SliceWriter.TRIGGER_TIME),
                    wanted);
        } catch (ApiException refused) {
            if (!refused.is(StatusReason.CONFLICT) && !refused.is(StatusReason.NOT_FOUND)) {
                events.warning(
                        service.object(),
                        "FailedToUpdateEndpointSlices",
                        "Error updating Endpoint Slices for Service %s: %s"
                                .formatted(service.object().key(), refused.getMessage()));
            }
            throw refused;
        }
    }

    /// A family without backends has one empty slice, which tells readers that it was synced.
    private List<SliceContent> contents(
            SelectingService service, List<KubeObject> backends, String family) {
        Map<List<BackendPort>, List<JsonNode>> byPorts = new LinkedHashMap<>();
        for (KubeObject pod : backends) {
            Optional<String> address = SelectingService.addressOf(pod, family);
            String host = pod.asPod().nodeName();
            Optional<KubeObject> node = Informer.ignoringUnreadable(() -> nodes.get("", host));
            boolean hasNode =
                    node.isPresent()
                            || (!host.isEmpty()
                                    && nodes.isUnreadable(new NamespacedName("", host)));
            if (address.isPresent() && (hasNode || service.publishesNotReady())) {
                Optional<String> zone = node.map(n -> n.label(ZONE)).filter(z -> !z.isEmpty());
                byPorts.computeIfAbsent(service.portsOf(pod), _ -> new ArrayList<>())
                        .add(endpoint(service, pod, address.get(), zone));
            }
        }
        if (byPorts.isEmpty()) {
            byPorts.put(List.of(), List.of());
        }
        return byPorts.entrySet().stream()
                .map(group -> new SliceContent(family, group.getKey(), group.getValue()))
                .toList();
    }

    private static ObjectNode endpoint(
            SelectingService service, KubeObject pod, String address, Optional<String> zone) {
        boolean serving = pod.asPod().isReady();
        boolean ready = service.publishesNotReady() || (serving && !pod.isTerminating());
        ObjectNode endpoint = service.describe(pod);
        endpoint.putArray("addresses").add(address);
        endpoint.putObject("conditions")
                .put("ready", ready)
                .put("serving", serving)
                .put("terminating", pod.isTerminating());
        zone.ifPresent(name -> endpoint.put("zone", name));
        String distribution = service.object().spec().path("trafficDistribution").asText("");
        if (ready && !distribution.isEmpty()) {
            zone.ifPresent(name -> hint(endpoint, "forZones", name));
            if (distribution.equals("PreferSameNode") && endpoint.has("nodeName")) {
                hint(endpoint, "forNodes", pod.asPod().nodeName());
            }
        }
        return endpoint;
    }

    private static void hint(ObjectNode endpoint, String field, String name) {
        endpoint.withObjectProperty("hints").putArray(field).addObject().put("name", name);
    }
}
