package io.leme.gateway.admission.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.gateway.admission.pod.PodUsage;
import io.leme.gateway.admission.pod.ResourceAmounts;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The quota usage of a resource claim: the most devices of each class that it can be given. They
/// also count under the names by which containers request them as extended resources.
final class DeviceUsage {
    static final GroupResource CLAIMS = new GroupResource("resource.k8s.io", "resourceclaims");

    /// Follows the name of a device class in a quota.
    private static final String SUFFIX = ".deviceclass.resource.k8s.io/devices";

    /// The limit of an allocation, which a request for all devices may reach.
    private static final long MAX_DEVICES = 32;

    /// Precedes the name of a device class in a quota, as an extended resource.
    private static final String IMPLICIT = "requests.deviceclass.resource.kubernetes.io/";

    private static final String OF_SCHEDULER = "resource.kubernetes.io/extended-resource-claim";
    private static final GroupVersionResource ALL_CLAIMS =
            new GroupVersionResource(CLAIMS.group(), "v1", CLAIMS.resource());
    private static final GroupVersionResource CLASSES =
            new GroupVersionResource(CLAIMS.group(), "v1", "deviceclasses");

    private DeviceUsage() {}

    /// Whether claims may count for this name of a quota.
    static boolean mayCountFor(String name) {
        return name.endsWith(SUFFIX) || (name.startsWith("requests.") && name.contains("/"));
    }

    static Map<String, BigDecimal> of(ObjectNode claim, ObjectLookup objects) {
        Map<String, BigDecimal> byClass = Map.of();
        for (JsonNode request : claim.at("/spec/devices/requests")) {
            byClass = ResourceAmounts.merged(byClass, ofRequest(request), BigDecimal::add);
        }
        Map<String, BigDecimal> usage = new TreeMap<>();
        byClass.forEach((name, count) -> {
            usage.put(IMPLICIT + name, count);
            objects.find(CLASSES, new NamespacedName("", name))
                    .map(found -> found.at("/spec/extendedResourceName").asText(""))
                    .filter(resource -> !resource.isEmpty())
                    .ifPresent(resource ->
                            usage.merge("requests." + resource, count, BigDecimal::add));
        });
        chargedToPod(claim, objects)
                .forEach((name, charged) ->
                        usage.computeIfPresent(
                                name, (_, count) -> count.subtract(charged).max(BigDecimal.ZERO)));
        byClass.forEach((name, count) -> usage.put(name + SUFFIX, count));
        return usage;
    }

    /// The scheduler makes one claim for the extended resources of a pod, for which the pod is
    /// charged already.
    private static Map<String, BigDecimal> chargedToPod(ObjectNode claim, ObjectLookup objects) {
        JsonNode owner = podOf(claim);
        if (owner.isMissingNode()) {
            return Map.of();
        }
        var name =
                new NamespacedName(ObjectMeta.of(claim).namespace(), owner.path("name").asText(""));
        return objects.find(ObjectLookup.PODS, name)
                .filter(pod -> pod.at("/metadata/uid").equals(owner.path("uid")))
                .filter(pod -> isTheClaimOf(pod, claim, objects))
                .map(PodUsage::of)
                .orElse(Map.of());
    }

    /// The reference to the pod that a claim says it was made for; missing for other claims.
    private static JsonNode podOf(JsonNode claim) {
        boolean marked =
                claim.at("/metadata/annotations").path(OF_SCHEDULER).asText("").equals("true");
        return claim.at("/metadata/ownerReferences")
                .valueStream()
                .filter(owner -> marked && owner.path("controller").asBoolean(false))
                .filter(owner -> owner.path("apiVersion").asText("").equals("v1"))
                .filter(owner -> owner.path("kind").asText("").equals("Pod"))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    /// Anybody can mark claims, so only one counts: the one that the pod names, and until then the
    /// oldest.
    private static boolean isTheClaimOf(ObjectNode pod, ObjectNode claim, ObjectLookup objects) {
        JsonNode named = pod.at("/status/extendedResourceClaimStatus/resourceClaimName");
        if (!named.isMissingNode()) {
            return named.equals(claim.at("/metadata/name"));
        }
        String age = creationOrder(claim);
        return objects.all(ALL_CLAIMS, ObjectMeta.of(claim).namespace()).stream()
                .filter(other -> podOf(other).path("uid").equals(pod.at("/metadata/uid")))
                .noneMatch(other -> creationOrder(other).compareTo(age) < 0);
    }

    /// API timestamps have one length, and sort as text.
    private static String creationOrder(ObjectNode claim) {
        return claim.at("/metadata/creationTimestamp").asText("") + ObjectMeta.of(claim).name();
    }

    /// Only one of the alternatives of a request is allocated.
    private static Map<String, BigDecimal> ofRequest(JsonNode request) {
        Iterable<JsonNode> alternatives =
                request.has("exactly")
                        ? List.of(request.path("exactly"))
                        : request.path("firstAvailable");
        Map<String, BigDecimal> most = new TreeMap<>();
        for (JsonNode each : alternatives) {
            boolean all = each.path("allocationMode").asText("").equals("All");
            most.merge(
                    each.path("deviceClassName").asText(""),
                    BigDecimal.valueOf(all ? MAX_DEVICES : each.path("count").asLong(1)),
                    BigDecimal::max);
        }
        return most;
    }
}
