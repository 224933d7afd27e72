package io.leme.gateway.kind.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.view.ApiEnum;
import io.leme.machinery.view.ServiceType;
import io.leme.machinery.view.ServiceView;
import java.util.List;

/// The fields that depend on the type of a service: which ones it may have, and which ones are
/// removed when the type changes.
final class ServiceTypes {
    static final String EXTERNAL_POLICY = "externalTrafficPolicy";
    static final String HEALTH_PORT = "healthCheckNodePort";
    static final String NODE_PORT = "nodePort";

    private static final String ALLOCATES = "allocateLoadBalancerNodePorts";
    private static final List<String> LOAD_BALANCER_FIELDS =
            List.of(ALLOCATES, "loadBalancerClass");

    private ServiceTypes() {}

    static boolean isExternalName(JsonNode spec) {
        return new ServiceView(spec).is(ServiceType.EXTERNAL_NAME);
    }

    static boolean isLoadBalancer(JsonNode spec) {
        return new ServiceView(spec).is(ServiceType.LOAD_BALANCER);
    }

    /// Whether its ports may have node ports.
    static boolean mayUseNodePorts(JsonNode spec) {
        return new ServiceView(spec).is(ServiceType.NODE_PORT) || isLoadBalancer(spec);
    }

    /// Whether each of its ports needs a node port.
    static boolean needsNodePorts(JsonNode spec) {
        return mayUseNodePorts(spec)
                && (!isLoadBalancer(spec) || spec.path(ALLOCATES).asBoolean(true));
    }

    /// Whether it needs a health check node port, by which load balancers find the nodes with a pod
    /// of the service.
    static boolean needsHealthPort(JsonNode spec) {
        return isLoadBalancer(spec) && TrafficPolicy.LOCAL.is(spec.path(EXTERNAL_POLICY));
    }

    private static void removeZero(JsonNode owner, String field) {
        if (owner instanceof ObjectNode object && object.path(field).asInt(1) == 0) {
            object.remove(field);
        }
    }

    private static boolean isExternallyAccessible(JsonNode spec) {
        boolean clusterIp = new ServiceView(spec).is(ServiceType.CLUSTER_IP);
        return mayUseNodePorts(spec) || (clusterIp && !spec.path("externalIPs").isEmpty());
    }

    /// Sets defaults that depend on the type and on other fields; a port 0 counts as absent.
    static void defaults(ObjectNode spec) {
        removeZero(spec, HEALTH_PORT);
        spec.path("ports").forEach(port -> removeZero(port, NODE_PORT));
        if (spec.path("sessionAffinity").asText("").equals("None")) {
            spec.remove("sessionAffinityConfig");
        }
        if (isExternallyAccessible(spec) && !spec.has(EXTERNAL_POLICY)) {
            spec.put(EXTERNAL_POLICY, TrafficPolicy.CLUSTER.text());
        }
    }

    /// Removes fields that only the previous type used, unless the update changes them.
    static void dropFieldsOfOldType(ObjectNode spec, JsonNode current) {

        if (!isExternalName(current) && isExternalName(spec)) {
            removeIfSame(spec, current, "internalTrafficPolicy");
        }
        if (needsHealthPort(current) && !needsHealthPort(spec)) {
            removeIfSame(spec, current, HEALTH_PORT);
        }
        if (isLoadBalancer(current) && !isLoadBalancer(spec)) {
            LOAD_BALANCER_FIELDS.forEach(field -> removeIfSame(spec, current, field));
        }
        if (isExternallyAccessible(current) && !isExternallyAccessible(spec)) {
            removeIfSame(spec, current, EXTERNAL_POLICY);
        }
        if (mayUseNodePorts(current) && !mayUseNodePorts(spec)) {
            for (JsonNode port : spec.path("ports")) {
                current.path("ports")
                        .forEach(before -> removeIfSame((ObjectNode) port, before, NODE_PORT));
            }
        }
    }

    static void removeIfSame(ObjectNode object, JsonNode current, String field) {
        if (object.path(field).equals(current.path(field))) {
            object.remove(field);
        }
    }

    static void checkChange(ValidatedField spec, JsonNode current) {
        boolean both = needsHealthPort(spec.value()) && needsHealthPort(current);
        if (both && !spec.at(HEALTH_PORT).value().equals(current.path(HEALTH_PORT))) {
            spec.at(HEALTH_PORT).forbidden("field is immutable");
        }
        ValidatedField balancer = spec.at("loadBalancerClass");
        if (isLoadBalancer(spec.value())
                && isLoadBalancer(current)
                && !balancer.value().equals(current.path(balancer.name()))) {
            balancer.invalid("may not change once set");
        }
    }

    /// Whether a node sends the traffic of a service to all endpoints or only to its own.
    enum TrafficPolicy implements ApiEnum {
        CLUSTER,
        LOCAL
    }
}
