package io.leme.gateway.aggregation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.gateway.webhook.ServiceReference;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The ready endpoints of the ports of services.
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
}
