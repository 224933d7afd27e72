package io.leme.gateway.http.probe;

import java.util.Optional;
import java.util.function.Supplier;

/// A check of one dependency of the server.
///
/// @param name as shown in the response of a probe
/// @param fault returns the problem, if there is one; bounded in time, and thread-safe
public record HealthCheck(String name, Supplier<Optional<String>> fault) {
    /// Always passes; shows that the server responds.
    public static final HealthCheck PING = new HealthCheck("ping", Optional::empty);
}
