package io.leme.gateway.server;

import io.leme.common.file.ReloadedFile;
import io.leme.common.lifecycle.Closer;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.OpenHealth;
import io.leme.gateway.authz.config.AuthorizationFile;
import io.leme.gateway.authz.config.AuthorizerChain;
import io.leme.gateway.authz.node.NodeAuthorizer;
import io.leme.gateway.authz.rbac.BootstrapRoles;
import io.leme.gateway.authz.rbac.ClusterRoleAggregator;
import io.leme.gateway.authz.rbac.NodeBinding;
import io.leme.gateway.authz.rbac.RbacAuthorizer;
import io.leme.gateway.config.AnonymousAccess;
import io.leme.gateway.config.AuthorizationMode;
import io.leme.gateway.config.AuthorizationSettings;
import io.leme.gateway.outbound.EgressProxy;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceInformer;
import io.leme.machinery.meta.BuiltInController;
import io.leme.machinery.meta.release.Features;
import io.leme.machinery.workqueue.PeriodicTask;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The authorizers of the gateway, and the roles that it creates for them.
final class AuthorizationWiring {
    private final RbacAuthorizer roles = new RbacAuthorizer();
    private final NodeAuthorizer nodes;
    private final Features features;
    private final AuthorizerChain chain;
    private final Closer closer;
    private final boolean simulates;
    private final boolean mayAskWebhooks;
    private volatile @Nullable BootstrapRoles standardRoles;

    /// What webhook authorizers need.
    record WebhookContext(LongSupplier nanoTime, Optional<EgressProxy> egress) {}

    /// @param closer receives all that is started
    AuthorizationWiring(
            AuthorizationSettings settings,
            AnonymousAccess anonymous,
            Features features,
            Closer closer,
            WebhookContext webhooks) {
        this.features = features;
        this.nodes = new NodeAuthorizer(features);
        boolean opensHealth = anonymous == AnonymousAccess.HEALTH_AND_VERSION;
        closer.add(roles);
        var health = new OpenHealth(() -> opensHealth || !hasStandardRoles());
        var watching =
                new AuthorizerChain.Watching(Authorizer.anyOf(List.of(health, roles)), nodes);
        this.closer = closer;
        this.simulates = settings instanceof AuthorizationSettings.OfSimulation;
        this.chain =
                switch (settings) {
                    case AuthorizationSettings.ByFlags flags ->
                            AuthorizerChain.of(
                                    flags, watching, webhooks.nanoTime(), webhooks.egress());
                    case AuthorizationSettings.OfSimulation _ ->
                            AuthorizerChain.of(
                                    AuthorizationSettings.ByFlags.STANDARD,
                                    watching,
                                    webhooks.nanoTime(),
                                    webhooks.egress());
                    case AuthorizationSettings.ByFile(Path path) -> {
                        var file =
                                new AuthorizationFile(
                                        path, watching, webhooks.nanoTime(), webhooks.egress());
                        closer.add(
                                PeriodicTask.start(
                                        "authorization-config",
                                        ReloadedFile.INTERVAL,
                                        file::reload));
                        yield new AuthorizerChain(file.modes(), file);
                    }
                };
        this.mayAskWebhooks =
                settings instanceof AuthorizationSettings.ByFile
                        || chain.modes().contains(AuthorizationMode.WEBHOOK);
    }

    /// Counts the changes of roles and bindings. Empty if a webhook may decide, whose answers
    /// depend on names and change without a notice.
    Optional<LongSupplier> changes() {
        return mayAskWebhooks ? Optional.empty() : Optional.of(roles::changes);
    }

    Authorizer authorizer() {
        return chain.authorizer();
    }

    /// Starts to watch roles and bindings.
    ///
    /// @return the informers that count for readiness; until they are synced, less is allowed
    List<ResourceInformer> follow(ResourceCatalog catalog) {
        nodes.follow(catalog);
        return roles.follow(catalog);
    }

    /// Starts to make the roles that Kubernetes has, and to gather the rules of aggregated ones.
    BootstrapRoles startRoles(Set<BuiltInController> controllers, ResourceCatalog catalog) {
        Optional<ClusterRoleAggregator> aggregation =
                controllers.contains(BuiltInController.GATHERED_ROLES)
                        ? Optional.of(ClusterRoleAggregator.start(catalog))
                        : Optional.empty();
        aggregation.ifPresent(closer::add);
        NodeBinding binding = simulates ? NodeBinding.WITHDRAWN : NodeBinding.KEPT;
        var started = BootstrapRoles.start(catalog, roles, aggregation, binding, features);
        closer.add(started);
        standardRoles = started;
        return started;
    }

    /// Until then, probes of a new cluster would be refused instead of told that it is not ready.
    private boolean hasStandardRoles() {
        BootstrapRoles started = standardRoles;
        return started != null && started.isDone();
    }
}
