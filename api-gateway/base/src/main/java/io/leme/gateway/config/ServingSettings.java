package io.leme.gateway.config;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/// The settings of the port and of the requests on it.
///
/// @param externalHost the name in URLs for clients, with or without a port; empty for the
///   advertised address
/// @param advertisedPort in the endpoints of the service `kubernetes`; empty for the gateway's own
/// @param livezGracePeriod after the start, in which `/livez/informer-sync` passes
/// @param jsonLog whether the log is in Kubernetes' JSON format
public record ServingSettings(
        ConnectionSettings connections,
        RequestLimits limits,
        ShutdownSettings shutdown,
        BrowserSettings browsers,
        Optional<String> externalHost,
        OptionalInt advertisedPort,
        Duration livezGracePeriod,
        boolean jsonLog) {
    public static final ServingSettings STANDARD = standardWith(BrowserSettings.NONE);

    public static ServingSettings standardWith(BrowserSettings browsers) {
        return new ServingSettings(
                ConnectionSettings.STANDARD,
                RequestLimits.STANDARD,
                ShutdownSettings.AT_ONCE,
                browsers,
                Optional.empty(),
                OptionalInt.empty(),
                Duration.ZERO,
                false);
    }
}
