package io.leme.gateway.aggregation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.webhook.ServiceReference;
import io.leme.gateway.webhook.ServiceResolver;
import io.leme.machinery.backend.ServiceBackend;
import io.leme.machinery.view.ServiceType;
import io.leme.machinery.view.ServiceView;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// Checks the service that leads to an aggregated API server: it has to exist, to have the port,
/// and to have ready endpoints.
record ServiceCheck(ServiceEndpoints endpoints, ServiceResolver resolver) {
    /// The pod that a request would go to, if that is only simulated.
    Optional<ServiceBackend.SimulatedPod> simulatedPod(ServiceReference name) throws IOException {
        return resolver.backend(name) instanceof ServiceBackend.SimulatedPod pod
                ? Optional.of(pod)
                : Optional.empty();
    }

    /// The reason why the service is unavailable; empty if a request may succeed.
    Optional<Availability> fault(ServiceReference name) {
        String called = "service/%s in \"%s\"".formatted(name.name(), name.namespace());
        Optional<ObjectNode> service = endpoints.service(name);
        if (service.isEmpty()) {
            return missing("ServiceNotFound", called + " is not present");
        }
        JsonNode spec = service.get().path("spec");
        if (spec.hasNonNull("type") && !new ServiceView(spec).is(ServiceType.CLUSTER_IP)) {
            return Optional.empty();
        }

        Optional<String> port = ServiceEndpoints.portName(spec, name.port());
        if (port.isEmpty()) {
            return missing("ServicePortError", called + " is not listening on port " + name.port());
        }
        List<ObjectNode> slices = endpoints.slices(name);
        if (slices.isEmpty()) {
            return missing("EndpointsNotFound", "cannot find endpointslices for " + called);
        }
        if (ServiceEndpoints.ready(slices, port.get()).isEmpty()) {
            return missing(
                    "MissingEndpoints",
                    "endpointslices for %s have no addresses with port name \"%s\""
                            .formatted(called, port.get()));
        }
        return Optional.empty();
    }

    private static Optional<Availability> missing(String reason, String message) {
        return Optional.of(Availability.missing(reason, message));
    }
}
