package io.leme.simulation.backend;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.view.ContainerView;
import io.leme.machinery.view.ServiceView;
import java.util.OptionalInt;
import java.util.stream.Stream;

/// The TCP ports that a pod declares.
record PodPorts(KubeObject pod) {
    static Stream<JsonNode> ofService(KubeObject service) {
        return service.asService().ports().valueStream().filter(ServiceView::isTcp);
    }

    /// The port of the pod for a port of a Service; empty if the pod lacks a port of that name.
    OptionalInt target(JsonNode servicePort) {
        JsonNode target = servicePort.path("targetPort");
        if (!target.isTextual()) {
            return OptionalInt.of(target.asInt());
        }
        return declared()
                .filter(port -> port.path("name").equals(target))
                .mapToInt(PodPorts::number)
                .findFirst();
    }

    /// Empty if the port has no name.
    String name(int port) {
        return declared()
                .filter(each -> number(each) == port)
                .map(each -> each.path("name").asText(""))
                .findFirst()
                .orElse("");
    }

    /// Whether the pod declares ports, and this is none of them.
    boolean omits(int port) {
        return declared().findAny().isPresent()
                && declared().noneMatch(each -> number(each) == port);
    }

    private Stream<JsonNode> declared() {
        return ContainerView.running(pod.spec())
                .flatMap(ContainerView::ports)
                .filter(ServiceView::isTcp);
    }

    private static int number(JsonNode port) {
        return port.path("containerPort").asInt();
    }
}
