package io.leme.controllers.scheduler.device;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.placement.DeviceId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Builds `status.allocation` of a claim.
final class Allocations {
    private Allocations() {}

    /// @param picks those of the claim
    static ObjectNode of(KubeObject claim, List<DevicePick> picks, String node) {
        ObjectNode allocation = JsonNodeFactory.instance.objectNode();
        ObjectNode devices = allocation.putObject("devices");
        picks.forEach(pick -> devices.withArrayProperty("results").add(result(pick)));
        List<DeviceRequest> chosen = picks.stream().map(DevicePick::request).distinct().toList();
        addClassConfig(devices, chosen);
        for (JsonNode config : claim.spec().at("/devices/config")) {
            JsonNode names = config.path("requests");
            if (names.isEmpty() || chosen.stream().anyMatch(request -> request.isIn(names))) {
                addConfig(devices, "FromClaim", config.deepCopy(), chosen);
            }
        }
        ObjectNode term = nodeTerm(picks, node);
        if (!term.isEmpty()) {
            allocation.putObject("nodeSelector").putArray("nodeSelectorTerms").add(term);
        }
        return allocation;
    }

    private static ObjectNode result(DevicePick pick) {
        DeviceId id = pick.device().id();
        ObjectNode result =
                JsonNodeFactory.instance
                        .objectNode()
                        .put("request", pick.request().name())
                        .put("driver", id.driver())
                        .put("pool", id.pool())
                        .put("device", id.device());
        if (pick.request().hasAdminAccess()) {
            result.put("adminAccess", true);
        }
        JsonNode tolerations = pick.request().json().path("tolerations");
        return tolerations.isEmpty() ? result : result.set("tolerations", tolerations.deepCopy());
    }

    private static void addClassConfig(ObjectNode devices, List<DeviceRequest> chosen) {
        Map<String, List<DeviceRequest>> byClass = new LinkedHashMap<>();
        chosen.forEach(request ->
                byClass.computeIfAbsent(request.deviceClass().name(), _ -> new ArrayList<>())
                        .add(request));
        for (List<DeviceRequest> requests : byClass.values()) {
            for (JsonNode config : requests.getFirst().deviceClass().spec().path("config")) {
                ObjectNode copy = config.deepCopy();
                ArrayNode names = copy.putArray("requests");
                requests.forEach(request -> names.add(request.name()));
                addConfig(devices, "FromClass", copy, chosen);
            }
        }
    }

    /// A configuration for all requests names none.
    private static void addConfig(
            ObjectNode devices, String source, ObjectNode config, List<DeviceRequest> chosen) {
        if (chosen.stream().allMatch(request -> request.isIn(config.path("requests")))) {
            config.remove("requests");
        }
        devices.withArrayProperty("config").add(config.put("source", source));
    }

    /// The nodes that reach all devices; an empty term for all nodes.
    private static ObjectNode nodeTerm(List<DevicePick> picks, String node) {
        ObjectNode term = JsonNodeFactory.instance.objectNode();
        for (DevicePick pick : picks) {
            JsonNode placement = pick.device().placement();
            if (placement.has("nodeName") || pick.device().json().path("bindsToNode").asBoolean()) {
                term.removeAll()
                        .putArray("matchFields")
                        .addObject()
                        .put("key", "metadata.name")
                        .put("operator", "In")
                        .putArray("values")
                        .add(node);
                return term;
            }
            placement
                    .at("/nodeSelector/nodeSelectorTerms/0")
                    .forEachEntry((field, requirements) ->
                            requirements.forEach(
                                    each -> addOnce(term.withArrayProperty(field), each)));
        }
        return term;
    }

    private static void addOnce(ArrayNode list, JsonNode entry) {
        if (list.valueStream().noneMatch(entry::equals)) {
            list.add(entry.<JsonNode>deepCopy());
        }
    }
}
