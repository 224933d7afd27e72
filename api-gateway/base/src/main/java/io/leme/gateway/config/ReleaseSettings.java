package io.leme.gateway.config;

import io.leme.machinery.meta.release.Features;
import io.leme.machinery.meta.release.RuntimeConfig;

/// The release of Kubernetes that is served, with its features and its API versions.
public record ReleaseSettings(Features features, RuntimeConfig runtimeConfig) {
    public static final ReleaseSettings STANDARD =
            new ReleaseSettings(Features.STANDARD, RuntimeConfig.STANDARD);
}
