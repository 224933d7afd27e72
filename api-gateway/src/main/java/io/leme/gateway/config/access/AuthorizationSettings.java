package io.leme.gateway.config.access;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Where the authorizers are configured.
public sealed interface AuthorizationSettings {
    /// By flags.
    ///
    /// @param modes in the order in which they are asked
    /// @param webhook of the mode `Webhook`
    record ByFlags(List<AuthorizationMode> modes, Optional<WebhookSettings> webhook)
            implements AuthorizationSettings {
        public ByFlags {
            modes = List.copyOf(modes);
        }
    }

    /// By an AuthorizationConfiguration.
    record ByFile(Path file) implements AuthorizationSettings {}

    /// The modes `Node` and `RBAC`, in the only gateway of a cluster with simulated nodes.
    record OfSimulation() implements AuthorizationSettings {
        public ByFlags flags() {
            return new ByFlags(
                    List.of(AuthorizationMode.NODE, AuthorizationMode.RBAC), Optional.empty());
        }
    }
}
