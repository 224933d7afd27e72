package io.leme.gateway.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// A webhook that reviews tokens or permissions.
///
/// @param kubeconfig has its address, and the gateway's credentials for it
/// @param version of the reviews
/// @param acceptedTtl how long positive answers are cached
/// @param refusedTtl how long other answers are cached
public record WebhookSettings(
        Path kubeconfig, String version, Duration acceptedTtl, Duration refusedTtl) {
    /// The versions of reviews.
    public static final List<String> VERSIONS = List.of("v1", "v1beta1");
}
