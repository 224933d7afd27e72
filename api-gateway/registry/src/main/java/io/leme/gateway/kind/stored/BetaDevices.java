package io.leme.gateway.kind.stored;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/// Converts the kinds of `resource.k8s.io/v1beta1`, which Kubernetes 1.32 and 1.33 stored.
final class BetaDevices {
    private static final List<String> EXACT_FIELDS =
            List.of(
                    "deviceClassName",
                    "selectors",
                    "allocationMode",
                    "count",
                    "adminAccess",
                    "tolerations",
                    "capacity",
                    "derivedAttributes");

    private BetaDevices() {}

    static ObjectNode claim(ObjectNode claim) {
        JsonMembers.structures(claim.at("/spec/devices/requests")).forEach(BetaDevices::request);
        return claim;
    }

    static ObjectNode template(ObjectNode template) {
        JsonMembers.structures(template.at("/spec/spec/devices/requests"))
                .forEach(BetaDevices::request);
        return template;
    }

    /// A request with alternatives has no class of its own.
    private static void request(ObjectNode request) {
        ObjectNode exactly = request.objectNode();
        EXACT_FIELDS.forEach(field -> JsonMembers.move(request, field, exactly, field));
        if (!exactly.path("deviceClassName").asText("").isEmpty()) {
            request.set("exactly", exactly);
        }
    }

    static ObjectNode slice(ObjectNode slice) {
        for (ObjectNode device : JsonMembers.structures(slice.at("/spec/devices"))) {
            if (device.remove("basic") instanceof ObjectNode basic) {
                device.setAll(basic);
            }
        }
        return slice;
    }
}
