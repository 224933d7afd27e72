package io.leme.gateway.config;

import java.util.Set;

/// The settings of admission.
///
/// @param plugins that run before writes
/// @param privilegedPods whether containers may be privileged
public record AdmissionSettings(Set<BuiltInPlugin> plugins, boolean privilegedPods) {
    public static final AdmissionSettings STANDARD =
            new AdmissionSettings(BuiltInPlugin.STANDARD, true);

    public AdmissionSettings {
        plugins = Set.copyOf(plugins);
    }
}
