package io.leme.gateway.config;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/// The settings of admission.
///
/// @param plugins that run before writes
/// @param privilegedPods whether containers may be privileged
/// @param file an AdmissionConfiguration
/// @param notReadySeconds how long pods stay by default on a node that is not ready
/// @param unreachableSeconds the same for an unreachable node
public record AdmissionSettings(
        Set<BuiltInPlugin> plugins,
        boolean privilegedPods,
        Optional<Path> file,
        long notReadySeconds,
        long unreachableSeconds) {
    public static final long TOLERATION_SECONDS = 300;
    public static final AdmissionSettings STANDARD =
            new AdmissionSettings(BuiltInPlugin.STANDARD, true);

    public AdmissionSettings {
        plugins = Set.copyOf(plugins);
    }

    /// Plugins without configuration.
    public AdmissionSettings(Set<BuiltInPlugin> plugins, boolean privilegedPods) {
        this(plugins, privilegedPods, Optional.empty(), TOLERATION_SECONDS, TOLERATION_SECONDS);
    }
}
