package io.leme.controllers.scheduler.device;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.apiclient.KubeObject;
import java.util.List;

/// A device that was chosen for a request.
record DevicePick(DeviceRequest request, Device device) {
    boolean isFor(KubeObject claim) {
        return request.claim().key().equals(claim.key());
    }

    /// Whether the constraints of the claim allow this pick beside earlier ones of the same claim.
    boolean suits(List<DevicePick> earlier) {
        for (JsonNode constraint : request.claim().spec().at("/devices/constraints")) {
            if (request.isIn(constraint.path("requests")) && !suits(constraint, earlier)) {
                return false;
            }
        }
        return true;
    }

    private boolean suits(JsonNode constraint, List<DevicePick> earlier) {
        boolean match = constraint.has("matchAttribute");
        String name = constraint.path(match ? "matchAttribute" : "distinctAttribute").asText();
        JsonNode value = device.named("attributes", name);
        return !value.isMissingNode()
                && earlier.stream()
                        .filter(other -> other.request.isIn(constraint.path("requests")))
                        .allMatch(other ->
                                other.device.named("attributes", name).equals(value) == match);
    }
}
