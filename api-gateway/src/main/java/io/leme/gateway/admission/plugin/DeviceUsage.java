package io.leme.gateway.admission.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.meta.GroupResource;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The quota usage of a resource claim: the most devices of each class that it can be given.
final class DeviceUsage {
    static final GroupResource CLAIMS = new GroupResource("resource.k8s.io", "resourceclaims");

    /// Follows the name of a device class in a quota.
    static final String SUFFIX = ".deviceclass.resource.k8s.io/devices";

    /// The limit of an allocation, which a request for all devices may reach.
    private static final long MAX_DEVICES = 32;

    private DeviceUsage() {}

    static Map<String, BigDecimal> of(JsonNode claim) {
        Map<String, BigDecimal> usage = Map.of();
        for (JsonNode request : claim.at("/spec/devices/requests")) {
            usage = ResourceAmounts.merged(usage, ofRequest(request), BigDecimal::add);
        }
        return usage;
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
                    each.path("deviceClassName").asText("") + SUFFIX,
                    BigDecimal.valueOf(all ? MAX_DEVICES : each.path("count").asLong(1)),
                    BigDecimal::max);
        }
        return most;
    }
}
