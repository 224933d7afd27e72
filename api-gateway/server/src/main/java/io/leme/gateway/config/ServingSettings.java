package io.leme.gateway.config;

import io.leme.gateway.config.serving.BrowserSettings;
import io.leme.gateway.config.serving.ConnectionSettings;
import io.leme.gateway.config.serving.RequestLimits;
import io.leme.gateway.config.serving.ShutdownSettings;
import java.time.Duration;
import java.util.Optional;

/// The settings of the port and of the requests on it.
///
/// @param externalHost the name in URLs for clients, with or without a port; empty for the
///   advertised address
/// @param livezGracePeriod after the start, in which `/livez` does not wait for the caches
/// @param jsonLog whether the log is in Kubernetes' JSON format
public record ServingSettings(
        ConnectionSettings connections,
        RequestLimits limits,
        ShutdownSettings shutdown,
        BrowserSettings browsers,
        Optional<String> externalHost,
        Duration livezGracePeriod,
        boolean jsonLog) {
    public static final ServingSettings STANDARD =
            new ServingSettings(
                    ConnectionSettings.STANDARD,
                    RequestLimits.STANDARD,
                    ShutdownSettings.AT_ONCE,
                    BrowserSettings.NONE,
                    Optional.empty(),
                    Duration.ZERO,
                    false);
}
