package io.leme.gateway.aggregation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.webhook.ServiceReference;
import io.leme.machinery.meta.GroupVersion;
import java.util.Optional;

/// A group and version that another server serves.
///
/// @param name of the `APIService`
/// @param service leads to the server
/// @param caBundle authorities of its certificate, PEM in base64; empty for those of the platform
/// @param insecure whether its certificate is not verified
record RemoteApi(
        String name,
        GroupVersion groupVersion,
        ServiceReference service,
        String caBundle,
        boolean insecure) {
    /// Reads an `APIService`; empty if the gateway serves the group itself.
    static Optional<RemoteApi> of(ObjectNode object) {
        JsonNode spec = object.path("spec");
        JsonNode service = spec.path("service");
        if (!service.isObject()) {
            return Optional.empty();
        }
        return Optional.of(
                new RemoteApi(
                        object.at("/metadata/name").asText(""),
                        new GroupVersion(
                                spec.path("group").asText(""), spec.path("version").asText("")),
                        ServiceReference.of(service),
                        spec.path("caBundle").asText(""),
                        spec.path("insecureSkipTLSVerify").asBoolean(false)));
    }

    /// The path of the group and version, where each server lists its resources.
    String path() {
        return "/apis/" + groupVersion;
    }
}
