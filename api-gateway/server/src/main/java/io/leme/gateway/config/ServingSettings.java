package io.leme.gateway.config;

/// The settings of the port and of the requests on it.
public record ServingSettings() {
    public static final ServingSettings STANDARD = new ServingSettings();
}
