package io.leme.machinery.placement;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.apiclient.KubeObject;
import java.util.List;
import java.util.stream.Stream;

/// A taint of a device, from its ResourceSlice or from a DeviceTaintRule.
public record DeviceTaint(JsonNode json) {
    /// @param device its entry in its slice
    /// @param rules all DeviceTaintRules
    public static Stream<DeviceTaint> of(DeviceId id, JsonNode device, List<KubeObject> rules) {
        return Stream.concat(
                        device.path("taints").valueStream(),
                        rules.stream()
                                .map(KubeObject::spec)
                                .filter(rule -> selects(rule.path("deviceSelector"), id))
                                .map(rule -> rule.path("taint")))
                .map(DeviceTaint::new);
    }

    private static boolean selects(JsonNode selector, DeviceId id) {
        return selector.isObject()
                && selector.path("driver").asText(id.driver()).equals(id.driver())
                && selector.path("pool").asText(id.pool()).equals(id.pool())
                && selector.path("device").asText(id.device()).equals(id.device());
    }

    public boolean evicts() {
        return json.path("effect").asText().equals("NoExecute");
    }

    public boolean preventsAllocation(JsonNode tolerations) {
        return (evicts() || json.path("effect").asText().equals("NoSchedule"))
                && tolerations.valueStream().noneMatch(this::isToleratedBy);
    }

    public boolean isToleratedBy(JsonNode toleration) {
        return isEmptyOrSame(toleration, "effect")
                && isEmptyOrSame(toleration, "key")
                && (toleration.path("operator").asText().equals("Exists")
                        || toleration.path("value").asText().equals(json.path("value").asText()));
    }

    private boolean isEmptyOrSame(JsonNode toleration, String field) {
        String value = toleration.path(field).asText();
        return value.isEmpty() || value.equals(json.path(field).asText());
    }
}
