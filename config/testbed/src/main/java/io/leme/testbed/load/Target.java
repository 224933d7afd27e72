package io.leme.testbed.load;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Client URLs of the servers under load and, for `https`, the TLS files.
///
/// @param headers of each call, such as `authorization`, with names in lower case
public record Target(List<URI> endpoints, Optional<Tls> tls, Map<String, String> headers) {
    public Target(List<URI> endpoints, Optional<Tls> tls) {
        this(endpoints, tls, Map.of());
    }

    public Target {
        endpoints = List.copyOf(endpoints);
        if (endpoints.isEmpty()) {
            throw new IllegalArgumentException("at least one endpoint is required");
        }
    }

    public static Target plain(List<URI> endpoints) {
        return new Target(endpoints, Optional.empty());
    }

    /// PEM files.
    public record Tls(Path trustedCa, Optional<Path> certificate, Optional<Path> key) {}
}
