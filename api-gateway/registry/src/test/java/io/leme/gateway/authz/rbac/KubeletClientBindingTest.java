package io.leme.gateway.authz.rbac;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.kind.SystemObjectsBootstrap;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.release.Features;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KubeletClientBindingTest extends EngineFixture {
    private static final User CLIENT = User.authenticated("client", "", List.of());

    @Test
    void theClientMayUseTheApiOfKubeletsAndNothingElse() throws InterruptedException {
        new SystemObjectsBootstrap(catalog).run();
        try (var roles = new RbacAuthorizer();
                var standard =
                        BootstrapRoles.start(
                                follow(roles),
                                roles,
                                Optional.empty(),
                                NodeBinding.KEPT,
                                Features.STANDARD)) {
            standard.awaitDone();

            new KubeletClientBinding(() -> catalog, roles).ensure(CLIENT.name());

            eventually(() -> mayCreate(roles, "nodes", "proxy"));
            assertThat(mayCreate(roles, "pods", "")).isFalse();
        }
    }

    private ResourceCatalog follow(RbacAuthorizer roles) {
        roles.follow(catalog);
        return catalog;
    }

    private static boolean mayCreate(Authorizer roles, String resource, String subresource) {
        var action = new Action.OnResource("create", "", resource, subresource, "", "a");
        return roles.decide(CLIENT, action) instanceof Decision.Allowed;
    }
}
