package io.leme.gateway.server;

import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.node.NodeAuthorizer;
import io.leme.gateway.authz.rbac.BootstrapRoles;
import io.leme.gateway.authz.rbac.ClusterRoleAggregator;
import io.leme.gateway.authz.rbac.NodeBinding;
import io.leme.gateway.authz.rbac.RbacAuthorizer;
import io.leme.gateway.config.BuiltInController;
import io.leme.gateway.config.access.AuthorizationMode;
import io.leme.gateway.config.access.AuthorizationSettings;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.server.access.AuthorizationFile;
import io.leme.gateway.server.access.AuthorizerChain;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import java.util.Set;

/// The authorizers of the gateway, and the roles that it creates for them.
final class AuthorizationWiring {
    private final RbacAuthorizer roles = new RbacAuthorizer();
    private final NodeAuthorizer nodes = new NodeAuthorizer();
    private final AuthorizerChain chain;
    private final Closer closer;
    private final boolean simulates;

    /// @param closer receives all that is started
    AuthorizationWiring(AuthorizationSettings settings, Closer closer) {
        closer.add(roles);
        closer.add(nodes);
        var watching = new AuthorizerChain.Watching(roles, nodes);
        this.closer = closer;
        this.simulates = settings instanceof AuthorizationSettings.OfSimulation;
        this.chain =
                switch (settings) {
                    case AuthorizationSettings.ByFlags flags ->
                            AuthorizerChain.of(flags, watching, Clock.systemUTC());
                    case AuthorizationSettings.OfSimulation _ ->
                            AuthorizerChain.of(
                                    AuthorizationSettings.ByFlags.STANDARD,
                                    watching,
                                    Clock.systemUTC());
                    case AuthorizationSettings.ByFile(Path path) -> {
                        var file = new AuthorizationFile(path, watching, Clock.systemUTC());
                        closer.add(
                                PeriodicTask.start(
                                        "authorization-config",
                                        AuthenticationWiring.RELOAD_INTERVAL,
                                        file::reload));
                        yield new AuthorizerChain(file.modes(), file);
                    }
                };
    }

    Authorizer authorizer() {
        return chain.authorizer();
    }

    /// Starts to watch the objects on which decisions depend.
    void follow(ResourceCatalog catalog) {
        roles.follow(catalog);
        if (simulates) {
            nodes.followOnDemand(catalog);
        } else if (limitsNodes()) {
            nodes.followIfNeeded(catalog);
        }
    }

    /// Whether the objects on which decisions depend have been read. Until then, less is allowed.
    boolean isSynced() {
        return roles.isSynced() && (!limitsNodes() || nodes.isSynced());
    }

    /// Starts to make the roles that Kubernetes has, and to gather the rules of aggregated ones.
    BootstrapRoles startRoles(Set<BuiltInController> controllers, ResourceCatalog catalog) {
        Optional<ClusterRoleAggregator> aggregation =
                controllers.contains(BuiltInController.GATHERED_ROLES)
                        ? Optional.of(ClusterRoleAggregator.start(catalog))
                        : Optional.empty();
        aggregation.ifPresent(closer::add);
        NodeBinding binding = simulates ? NodeBinding.WITHDRAWN : NodeBinding.KEPT;
        var started = BootstrapRoles.start(catalog, roles, aggregation, binding);
        closer.add(started);
        return started;
    }

    private boolean limitsNodes() {
        return chain.modes().contains(AuthorizationMode.NODE);
    }
}
