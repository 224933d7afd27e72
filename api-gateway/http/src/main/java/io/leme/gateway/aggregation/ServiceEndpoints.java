package io.leme.gateway.aggregation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.gateway.webhook.ServiceReference;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.view.ServiceType;
import io.leme.machinery.view.ServiceView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds the ready endpoints of a service port, or the reason why it has none.
record ServiceEndpoints(ObjectLookup objects) {
    private static final GroupVersionResource SERVICES =
            new GroupVersionResource("", "v1", "services");
    private static final GroupVersionResource SLICES =
            new GroupVersionResource("discovery.k8s.io", "v1", "endpointslices");

    /// @param addressType of its slice, such as `IPv4`
    record ReadyEndpoint(String addressType, String address, int port) {}

    Optional<ObjectNode> service(ServiceReference reference) {
        return objects.find(SERVICES, new NamespacedName(reference.namespace(), reference.name()));
    }

    /// The name of a port, which may be an empty text; empty if the service lacks the port.
    static Optional<String> portName(JsonNode spec, int port) {
        return spec.path("ports")
                .valueStream()
                .filter(each -> each.path("port").asInt(0) == port)
                .findFirst()
                .map(each -> each.path("name").asText(""));
    }

    List<ObjectNode> slices(ServiceReference service) {
        return objects.all(SLICES, service.namespace()).stream()
                .filter(each ->
                        each.at("/metadata/labels")
                                .path("kubernetes.io/service-name")
                                .asText("")
                                .equals(service.name()))
                .toList();
    }

    static List<ReadyEndpoint> ready(List<ObjectNode> slices, String portName) {
        List<ReadyEndpoint> ready = new ArrayList<>();
        for (ObjectNode slice : slices) {
            for (JsonNode port : slice.path("ports")) {
                if (port.path("name").asText("").equals(portName) && port.hasNonNull("port")) {
                    addReady(slice, port.get("port").asInt(), ready);
                }
            }
        }
        return ready;
    }

    private static void addReady(ObjectNode slice, int port, List<ReadyEndpoint> ready) {
        for (JsonNode each : slice.path("endpoints")) {
            if (!each.path("addresses").isEmpty() && each.at("/conditions/ready").asBoolean(true)) {
                ready.add(
                        new ReadyEndpoint(
                                slice.path("addressType").asText(""),
                                each.at("/addresses/0").asText(""),
                                port));
            }
        }
    }

    /// The reason why the service is unavailable; empty if a request may succeed.
    Optional<Availability> fault(ServiceReference name) {
        String called = "service/%s in \"%s\"".formatted(name.name(), name.namespace());
        Optional<ObjectNode> service = service(name);
        if (service.isEmpty()) {
            return missing("ServiceNotFound", called + " is not present");
        }
        JsonNode spec = service.get().path("spec");
        if (spec.hasNonNull("type") && !new ServiceView(spec).is(ServiceType.CLUSTER_IP)) {
            return Optional.empty();
        }

        Optional<String> port = portName(spec, name.port());
        if (port.isEmpty()) {
            return missing("ServicePortError", called + " is not listening on port " + name.port());
        }
        List<ObjectNode> slices = slices(name);
        if (slices.isEmpty()) {
            return missing("EndpointsNotFound", "cannot find endpointslices for " + called);
        }
        if (ready(slices, port.get()).isEmpty()) {
            return missing(
                    "MissingEndpoints",
                    "endpointslices for %s have no addresses with port name \"%s\""
                            .formatted(called, port.get()));
        }
        return Optional.empty();
    }

    private static Optional<Availability> missing(String reason, String message) {
        return Optional.of(Availability.missing(reason, message));
    }
}
