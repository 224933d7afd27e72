package io.leme.gateway.kind.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.status.FieldError;
import io.leme.machinery.view.ServiceType;
import io.leme.machinery.view.ServiceView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/// The ports of services: they are unique, and have names if there are several.
final class ServicePorts {
    private static final String NODE_PORT = ServiceTypes.NODE_PORT;
    private static final String HEALTH_PORT = ServiceTypes.HEALTH_PORT;

    private ServicePorts() {}

    /// An update that omits node ports keeps them: by the name of the port as in kube-apiserver,
    /// else by its number and protocol. One that the update gives to another port is not kept.
    static void retainOnUpdate(ObjectNode spec, JsonNode current) {
        if (ServiceTypes.needsHealthPort(spec) && ServiceTypes.needsHealthPort(current)) {
            ServiceClusterIps.retain(spec, current, HEALTH_PORT);
        }
        if (ServiceTypes.needsNodePorts(spec) && ServiceTypes.needsNodePorts(current)) {
            retainBy(port -> port.path("name").asText(""), spec, current);
            retainBy(
                    port -> port.path("port").asText() + "/" + port.path("protocol").asText(),
                    spec,
                    current);
        }
    }

    private static void retainBy(
            Function<JsonNode, String> identity, ObjectNode spec, JsonNode current) {
        Set<JsonNode> used = new HashSet<>(spec.path("ports").findValues(NODE_PORT));
        Map<String, JsonNode> earlier = new HashMap<>();
        for (JsonNode port : current.path("ports")) {
            if (port.has(NODE_PORT) && !used.contains(port.get(NODE_PORT))) {
                earlier.put(identity.apply(port), port);
            }
        }
        for (JsonNode port : spec.path("ports")) {
            JsonNode before = earlier.get(identity.apply(port));
            if (before != null) {
                ServiceClusterIps.retain((ObjectNode) port, before, NODE_PORT);
            }
        }
    }

    static void check(ValidatedField spec) {
        ValidatedField ports = spec.at("ports");
        var service = new ServiceView(spec.value());
        boolean needed = !service.is(ServiceType.EXTERNAL_NAME) && !service.isHeadless();
        if (!ports.isNonEmpty() && needed) {
            ports.required("");
        }
        Set<String> names = new HashSet<>();
        Set<String> nodePorts = new HashSet<>();
        Set<String> numbers = new HashSet<>();
        for (ValidatedField port : ports.elements()) {
            ValidatedField name = port.at("name");
            if (!name.isNonEmpty() && ports.value().size() > 1) {
                name.required("");
            } else if (name.isNonEmpty() && !names.add(name.text())) {
                name.duplicate();
            }
            ValidatedField nodePort = port.at("nodePort");
            String protocol = port.at("protocol").text();
            if (nodePort.number() != 0) {
                if (service.is(ServiceType.CLUSTER_IP)) {
                    nodePort.forbidden("may not be used when `type` is 'ClusterIP'");
                }
                if (!nodePorts.add(nodePort.number() + "/" + protocol)) {
                    nodePort.duplicate();
                }
            }
            long number = port.at("port").number();

            if (!numbers.add(number + "/" + protocol)) {
                port.errors().add(FieldError.duplicate(port.path(), twin(number, protocol)));
            }
        }
    }

    /// A duplicate port, with the fields of the internal type of Kubernetes.
    private static FieldError.Verbatim twin(long number, String protocol) {
        return new FieldError.Verbatim(
                ("{\"Name\":\"\",\"Protocol\":\"%s\",\"AppProtocol\":null,\"Port\":%d,"
                                + "\"TargetPort\":0,\"NodePort\":0}")
                        .formatted(protocol, number));
    }
}
