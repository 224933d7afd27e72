package io.leme.gateway.config;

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
        /// The modes of a cluster that kubeadm creates.
        public static final ByFlags STANDARD =
                new ByFlags(
                        List.of(AuthorizationMode.NODE, AuthorizationMode.RBAC), Optional.empty());

        public ByFlags {
            modes = List.copyOf(modes);
        }
    }

    /// By an AuthorizationConfiguration.
    record ByFile(Path file) implements AuthorizationSettings {}

    /// The standard modes, in the only gateway of a cluster with simulated nodes.
    record OfSimulation() implements AuthorizationSettings {}
}
