package io.leme.controllers.endpoint;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.JsonFields;
import io.leme.machinery.view.ContainerView;
import java.util.List;
import java.util.Optional;

/// A port at which backends serve.
///
/// @param name that of the service's port; empty if it has none
/// @param appProtocol empty for none
record BackendPort(String name, int port, String protocol, String appProtocol) {
    /// Reads the ports of a slice or of a subset.
    static List<BackendPort> listOf(JsonNode ports) {
        return ports.valueStream().map(port -> of(port, port.path("port").asInt())).toList();
    }

    /// The port of the pod for a port of a service; empty if the pod lacks a port of that name.
    static Optional<BackendPort> resolve(JsonNode servicePort, KubeObject pod) {
        JsonNode target = servicePort.path("targetPort");
        if (!target.isTextual()) {
            return Optional.of(of(servicePort, target.asInt()));
        }
        return ContainerView.running(pod.spec())
                .flatMap(ContainerView::ports)
                .filter(port -> port.path("name").equals(target))
                .filter(port -> port.path("protocol").equals(servicePort.path("protocol")))
                .findFirst()
                .map(port -> of(servicePort, port.path("containerPort").asInt()));
    }

    private static BackendPort of(JsonNode port, int number) {
        return new BackendPort(
                port.path("name").asText(""),
                number,
                port.path("protocol").asText(""),
                port.path("appProtocol").asText(""));
    }

    ObjectNode inSlice() {
        return inSubset().put("name", name);
    }

    ObjectNode inSubset() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        JsonFields.putUnlessEmpty(json, "name", name);
        json.put("port", port).put("protocol", protocol);
        return appProtocol.isEmpty() ? json : json.put("appProtocol", appProtocol);
    }
}
