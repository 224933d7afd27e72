package io.leme.controllers.scheduler.device;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.config.DeviceMatcher;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.scheduler.filter.Obstacle;
import io.leme.controllers.scheduler.filter.UnschedulableException;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.format.Quantity;
import io.leme.machinery.meta.status.ApiException;
import java.util.ArrayList;
import java.util.List;

/// A request of a claim, or one of its alternatives in `firstAvailable`.
///
/// @param name `REQUEST` or `REQUEST/ALTERNATIVE`
record DeviceRequest(KubeObject claim, String name, JsonNode json, KubeObject deviceClass) {
    private static final String KEY_ADVICE =
            ". consider using CEL optional chaining (.? followed by orValue()) or"
                    + " guarding the check with has() for optional fields";

    /// For each request of a claim, its alternatives in the order of preference.
    ///
    /// @throws UnschedulableException if a class does not exist
    static List<List<DeviceRequest>> of(KubeObject claim, Informer classes)
            throws UnschedulableException {
        List<List<DeviceRequest>> requests = new ArrayList<>();
        for (JsonNode request : claim.spec().at("/devices/requests")) {
            String name = request.path("name").asText();
            List<DeviceRequest> alternatives = new ArrayList<>();
            if (request.has("exactly")) {
                alternatives.add(of(claim, name, request.path("exactly"), classes));
            }
            for (JsonNode each : request.path("firstAvailable")) {
                alternatives.add(of(claim, name + "/" + each.path("name").asText(), each, classes));
            }
            requests.add(alternatives);
        }
        return requests;
    }

    private static DeviceRequest of(KubeObject claim, String name, JsonNode json, Informer classes)
            throws UnschedulableException {
        String className = json.path("deviceClassName").asText();
        String missing = "request " + name + ": device class " + className + " does not exist";
        return new DeviceRequest(
                claim,
                name,
                json,
                classes.get("", className)
                        .orElseThrow(() ->
                                new UnschedulableException(Obstacle.DEVICE_CLASSES, missing)));
    }

    boolean wantsAll() {
        return json.path("allocationMode").asText().equals("All");
    }

    boolean hasAdminAccess() {
        return json.path("adminAccess").asBoolean();
    }

    /// Whether a list of requests, as constraints and configurations have it, includes this one.
    boolean isIn(JsonNode names) {
        return names.isEmpty()
                || names.valueStream()
                        .map(JsonNode::asText)
                        .anyMatch(each -> name.equals(each) || name.startsWith(each + "/"));
    }

    /// @throws AllocationException if a selector fails
    boolean selects(Device device, DeviceMatcher matcher) {
        return matches(deviceClass.spec(), "class " + deviceClass.name(), device, matcher)
                && matches(json, "claim " + claim.key(), device, matcher)
                && json.at("/capacity/requests")
                        .propertyStream()
                        .allMatch(each -> has(device, each.getKey(), each.getValue()));
    }

    private static boolean has(Device device, String capacity, JsonNode wanted) {
        JsonNode present = device.named("capacity", capacity).path("value");
        return !present.isMissingNode()
                && Quantity.amountOrZero(present).compareTo(Quantity.amountOrZero(wanted)) >= 0;
    }

    private static boolean matches(
            JsonNode holder, String owner, Device device, DeviceMatcher matcher) {
        JsonNode selectors = holder.path("selectors");
        for (int i = 0; i < selectors.size(); i++) {
            try {
                if (!matcher.matches(
                        selectors.path(i).at("/cel/expression").asText(),
                        device.id().driver(),
                        device.json())) {
                    return false;
                }
            } catch (ApiException failure) {
                String text = failure.status().message();
                throw new AllocationException(
                        "%s: selector #%d on device %s: CEL runtime error: %s"
                                .formatted(
                                        owner,
                                        i,
                                        device.id(),
                                        text.contains("no such key:") ? text + KEY_ADVICE : text));
            }
        }
        return true;
    }

    AllocationException error(String problem) {
        return new AllocationException(
                "claim " + claim.key() + ", request " + shortName() + ": " + problem);
    }

    private String shortName() {
        return name.substring(name.indexOf('/') + 1);
    }
}
