package io.leme.gateway.config;

/// The release of Kubernetes that is served, with its features.
public record ReleaseSettings() {
    public static final ReleaseSettings STANDARD = new ReleaseSettings();
}
