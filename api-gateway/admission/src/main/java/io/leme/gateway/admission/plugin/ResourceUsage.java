package io.leme.gateway.admission.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.gateway.admission.pod.PodAdmission;
import io.leme.gateway.admission.pod.PodUsage;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.format.Quantity;
import io.leme.machinery.view.ClaimView;
import io.leme.machinery.view.ServiceType;
import io.leme.machinery.view.ServiceView;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The quota usage of one object, by the names of quota resources: the object itself, the requests
/// and limits of a pod, the ports of a service, the storage or the devices of a claim.
final class ResourceUsage {
    static final GroupResource SERVICES = new GroupResource("", "services");
    static final GroupResource CLAIMS = new GroupResource("", "persistentvolumeclaims");

    /// These are counted under their plain names too.
    private static final Set<String> PLAIN =
            Set.of(
                    "configmaps",
                    "persistentvolumeclaims",
                    "replicationcontrollers",
                    "resourcequotas",
                    "secrets",
                    "services");

    private ResourceUsage() {}

    /// @param object of that resource, or null for none
    /// @param objects finds the device classes and pods of resource claims
    static Map<String, BigDecimal> of(
            GroupResource resource, @Nullable ObjectNode object, ObjectLookup objects) {
        Map<String, BigDecimal> usage = new TreeMap<>();
        if (object == null) {
            return usage;
        }
        usage.put("count/" + resource, BigDecimal.ONE);
        if (resource.group().isEmpty() && PLAIN.contains(resource.resource())) {
            usage.put(resource.resource(), BigDecimal.ONE);
        }
        if (resource.equals(PodAdmission.PODS)) {
            usage.putAll(PodUsage.of(object));
        } else if (resource.equals(SERVICES)) {
            addService(new ServiceView(object.path("spec")), usage);
        } else if (resource.equals(CLAIMS)) {
            addClaim(new ClaimView(object), usage);
        } else if (resource.equals(DeviceUsage.CLAIMS)) {
            usage.putAll(DeviceUsage.of(object, objects));
        }
        return usage;
    }

    private static void addService(ServiceView service, Map<String, BigDecimal> usage) {
        boolean usesLoadBalancer = service.is(ServiceType.LOAD_BALANCER);
        usage.put("services.loadbalancers", usesLoadBalancer ? BigDecimal.ONE : BigDecimal.ZERO);
        usage.put("services.nodeports", BigDecimal.valueOf(nodePorts(service)));
    }

    /// A load balancer without automatic node ports still gets those that it names.
    private static long nodePorts(ServiceView service) {
        JsonNode ports = service.ports();
        if (!service.is(ServiceType.LOAD_BALANCER)) {
            return service.is(ServiceType.NODE_PORT) ? ports.size() : 0;
        }
        return service.spec().path("allocateLoadBalancerNodePorts").asBoolean(true)
                ? ports.size()
                : ports.valueStream().filter(port -> port.path("nodePort").asInt(0) != 0).count();
    }

    /// A claim that is lowered after a failed expansion keeps what was allocated to it.
    private static void addClaim(ClaimView claim, Map<String, BigDecimal> usage) {
        BigDecimal storage =
                Quantity.amountOrZero(claim.size())
                        .max(
                                Quantity.amountOrZero(
                                        claim.tree().at("/status/allocatedResources/storage")))
                        .setScale(0, RoundingMode.CEILING);
        usage.put("requests.storage", storage);
        String storageClass = claim.className();
        if (!storageClass.isEmpty()) {
            String prefix = storageClass + ".storageclass.storage.k8s.io/";
            usage.put(prefix + "requests.storage", storage);
            usage.put(prefix + CLAIMS.resource(), BigDecimal.ONE);
        }
    }
}
