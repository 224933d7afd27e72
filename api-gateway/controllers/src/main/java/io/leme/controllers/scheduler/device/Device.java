package io.leme.controllers.scheduler.device;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.scheduler.model.NodeInfo;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.format.Quantity;
import io.leme.machinery.placement.DeviceId;
import io.leme.machinery.placement.NodeSelector;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// An entry of `spec.devices` of a slice.
record Device(DeviceId id, KubeObject slice, JsonNode json) {
    static Stream<Device> in(KubeObject slice) {
        return slice.spec()
                .path("devices")
                .valueStream()
                .map(each -> new Device(DeviceId.of(slice, each), slice, each));
    }

    /// The object that has `nodeName`, `nodeSelector` or `allNodes` for this device.
    JsonNode placement() {
        return slice.spec().path("perDeviceNodeSelection").asBoolean() ? json : slice.spec();
    }

    static boolean reaches(JsonNode placement, NodeInfo node) {
        return placement.path("allNodes").asBoolean()
                || placement.path("nodeName").asText().equals(node.name())
                || NodeSelector.of(placement.path("nodeSelector"))
                        .filter(nodes -> nodes.matches(node.name(), node::label))
                        .isPresent();
    }

    /// An attribute or a capacity, whose domain may be left out if it is the driver.
    JsonNode named(String field, String name) {
        String domain = id.driver() + "/";
        JsonNode values = json.path(field);
        if (values.has(name)) {
            return values.path(name);
        }
        return values.path(
                name.startsWith(domain) ? name.substring(domain.length()) : domain + name);
    }

    /// What it takes of the shared counters of its pool.
    Map<String, BigDecimal> consumption() {
        Map<String, BigDecimal> amounts = new HashMap<>();
        json.path("consumesCounters")
                .forEach(each ->
                        amounts.putAll(counters(id.poolId(), each.path("counterSet"), each)));
        return amounts;
    }

    /// The `counters` of an object, by names that are unique in the cluster.
    static Map<String, BigDecimal> counters(String pool, JsonNode setName, JsonNode holder) {
        Map<String, BigDecimal> amounts = new HashMap<>();
        holder.path("counters")
                .forEachEntry((name, counter) ->
                        amounts.put(
                                pool + " " + setName.asText() + " " + name,
                                Quantity.amountOrZero(counter.path("value"))));
        return amounts;
    }

    /// The field for which the device can't be allocated here.
    Optional<String> unsupportedField() {
        if (json.path("allowMultipleAllocations").asBoolean()) {
            return Optional.of("allowMultipleAllocations");
        }
        return Optional.of("bindingConditions").filter(field -> !json.path(field).isEmpty());
    }
}
