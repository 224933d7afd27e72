package io.leme.gateway.kind.stored;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/// Converts ingresses and endpoint slices of `v1beta1`.
final class BetaNetworking {
    private static final String ZONE = "topology.kubernetes.io/zone";
    private static final String HOST = "kubernetes.io/hostname";

    private BetaNetworking() {}

    static ObjectNode ingress(ObjectNode ingress) {
        ObjectNode spec = ingress.withObjectProperty("spec");
        JsonMembers.rename(spec, "backend", "defaultBackend");
        backend(spec.path("defaultBackend"));
        for (JsonNode rule : spec.path("rules")) {
            for (ObjectNode path : JsonMembers.structures(rule.at("/http/paths"))) {
                backend(path.path("backend"));
                if (!path.hasNonNull("pathType")) {
                    path.put("pathType", "ImplementationSpecific");
                }
            }
        }
        return ingress;
    }

    private static void backend(JsonNode value) {
        if (!(value instanceof ObjectNode backend)) {
            return;
        }
        String name = backend.path("serviceName").asText("");
        JsonNode port = backend.path("servicePort");
        backend.remove(List.of("serviceName", "servicePort"));
        if (!name.isEmpty()) {
            ObjectNode target = backend.putObject("service").put("name", name).putObject("port");
            if (port.isTextual() || port.isNumber()) {
                target.set(port.isTextual() ? "name" : "number", port);
            }
        }
    }

    /// Zone and node have fields of their own in `v1`.
    static ObjectNode endpointSlice(ObjectNode slice) {
        for (ObjectNode endpoint : JsonMembers.structures(slice.path("endpoints"))) {
            if (endpoint.remove("topology") instanceof ObjectNode topology) {
                JsonMembers.move(topology, ZONE, endpoint, "zone");
                if (topology.path(HOST).equals(endpoint.path("nodeName"))) {
                    topology.remove(HOST);
                }
                endpoint.set("deprecatedTopology", topology);
            }
        }
        return slice;
    }
}
