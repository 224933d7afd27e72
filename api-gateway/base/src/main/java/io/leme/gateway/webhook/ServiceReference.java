package io.leme.gateway.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/// A port of a service, behind which a webhook or an aggregated API server answers. Connections go
/// to the address that a [ServiceResolver] finds, and verify the name of the service.
public record ServiceReference(String namespace, String name, int port) {
    /// The gateway itself.
    public static final ServiceReference GATEWAY =
            new ServiceReference("default", "kubernetes", 443);

    private static final int HTTPS = 443;

    /// @param service as in a `clientConfig` or an `APIService`
    public static ServiceReference of(JsonNode service) {
        return new ServiceReference(
                service.path("namespace").asText(""),
                service.path("name").asText(""),
                service.path("port").asInt(HTTPS));
    }

    /// Empty if the `clientConfig` has a URL.
    static Optional<ServiceReference> in(JsonNode clientConfig) {
        return Optional.of(clientConfig.path("service"))
                .filter(JsonNode::isObject)
                .map(ServiceReference::of);
    }

    /// The name in the server's certificate.
    public String host() {
        return name + "." + namespace + ".svc";
    }

    /// The host and the port, for messages.
    public String authority() {
        return host() + ":" + port;
    }
}
