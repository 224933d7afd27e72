package io.leme.gateway.config;

import io.leme.machinery.meta.release.Features;

/// The release of Kubernetes that is served, with its features.
public record ReleaseSettings(Features features) {
    public static final ReleaseSettings STANDARD = new ReleaseSettings(Features.STANDARD);
}
