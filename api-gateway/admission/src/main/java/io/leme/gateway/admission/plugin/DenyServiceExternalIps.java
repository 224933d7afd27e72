package io.leme.gateway.admission.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.machinery.meta.GroupResource;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Refuses new `externalIPs` of services, by which a user can intercept the traffic of others.
/// Present ones may stay.
public final class DenyServiceExternalIps implements AdmissionPlugin {
    private static final GroupResource SERVICES = new GroupResource("", "services");

    @Override
    public void validate(AdmissionRequest request) {
        if (request.subresource().isEmpty()
                && request.resource().groupResource().equals(SERVICES)
                && !addresses(request.oldObject()).containsAll(addresses(request.object()))) {
            throw request.forbidden("Use of external IPs is denied by admission control");
        }
    }

    private static Set<JsonNode> addresses(@Nullable ObjectNode service) {
        Set<JsonNode> addresses = new HashSet<>();
        if (service != null) {
            service.at("/spec/externalIPs").forEach(addresses::add);
        }
        return addresses;
    }
}
