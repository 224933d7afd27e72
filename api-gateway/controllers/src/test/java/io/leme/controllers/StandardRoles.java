package io.leme.controllers;

import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.PrivilegedGroupAuthorizer;
import io.leme.gateway.authz.node.NodeAuthorizer;
import io.leme.gateway.authz.rbac.BootstrapRoles;
import io.leme.gateway.authz.rbac.NodeBinding;
import io.leme.gateway.authz.rbac.RbacAuthorizer;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.kind.SystemObjectsBootstrap;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.meta.release.Features;
import java.util.List;
import java.util.Optional;

/// The authorizer of a new cluster. Tests share it, because its roles take a while to create.
final class StandardRoles {
    private static final Authorizer AUTHORIZER = create();

    private StandardRoles() {}

    static Authorizer authorizer() {
        return AUTHORIZER;
    }

    private static Authorizer create() {
        ResourceCatalog catalog = new EngineFixture() {}.catalog;
        new SystemObjectsBootstrap(catalog).run();
        var roles = new RbacAuthorizer();
        roles.follow(catalog);
        try (var created =
                BootstrapRoles.start(
                        catalog, roles, Optional.empty(), NodeBinding.KEPT, Features.STANDARD)) {
            created.awaitDone();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        return Authorizer.anyOf(
                List.of(
                        PrivilegedGroupAuthorizer.ADMINISTRATORS,
                        new NodeAuthorizer(Features.STANDARD),
                        roles));
    }
}
