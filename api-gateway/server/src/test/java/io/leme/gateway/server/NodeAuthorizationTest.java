package io.leme.gateway.server;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.lifecycle.Closer;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.authz.node.NodeAuthorizer;
import io.leme.gateway.config.AnonymousAccess;
import io.leme.gateway.config.AuthorizationMode;
import io.leme.gateway.config.AuthorizationSettings;
import io.leme.gateway.kind.EngineFixture;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.release.Features;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What kubelets may do in new clusters, and in those of earlier releases.
class NodeAuthorizationTest extends EngineFixture {
    private static final User KUBELET =
            User.authenticated("system:node:n1", "", List.of(User.NODES));

    private static final AuthorizationSettings STANDARD = AuthorizationSettings.ByFlags.STANDARD;
    private static final AuthorizationSettings SIMULATED = new AuthorizationSettings.OfSimulation();
    private static final AuthorizationSettings ROLES_ONLY =
            new AuthorizationSettings.ByFlags(List.of(AuthorizationMode.RBAC), Optional.empty());

    private final Closer closer = new Closer();

    @AfterEach
    void stop() {
        closer.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void inANewClusterAKubeletReadsOnlyItsPodsSecrets(boolean simulated)
            throws InterruptedException {
        bootstrap();
        create(
                resource("", "pods"),
                """
                {'metadata':{'name':'p'},'spec':{'nodeName':'n1',
                 'imagePullSecrets':[{'name':'own'}],'containers':[{'name':'c','image':'i'}]}}
                """);
        Authorizer authorizer = start(simulated ? SIMULATED : STANDARD);

        eventually(() -> mayRead(authorizer, "own"));
        assertThat(mayRead(authorizer, "other")).isFalse();
    }

    @Test
    void rolesAloneGiveKubeletsNothing() throws InterruptedException {
        bootstrap();

        assertThat(mayRead(start(ROLES_ONLY), "other")).isFalse();
    }

    @Test
    void theBindingOfAnEarlierReleaseStaysExceptWithSimulatedNodes() throws InterruptedException {
        bootstrap();
        createIn(
                resource("rbac.authorization.k8s.io", "clusterrolebindings"),
                "",
                """
                {'metadata':{'name':'system:node'},
                 'roleRef':{'kind':'ClusterRole','name':'system:node'},
                 'subjects':[{'kind':'Group','name':'system:nodes'}]}
                """);

        assertThat(mayRead(start(ROLES_ONLY), "other")).isTrue();
        assertThat(mayRead(start(STANDARD), "other")).isTrue();
        assertThat(mayRead(start(SIMULATED), "other")).isFalse();
        assertThat(mayRead(start(STANDARD), "other")).isFalse();
    }

    @Test
    void whatSimulatedNodesDoNeedsNoPods() {
        var nodes = new NodeAuthorizer(Features.STANDARD);

        assertThat(
                        List.of(
                                new Action.OnResource("update", "", "pods", "status", "a", "p"),
                                new Action.OnResource("delete", "", "pods", "", "a", "p"),
                                new Action.OnResource("create", "", "events", "", "a", "")))
                .map(action -> nodes.decide(KUBELET, action))
                .hasOnlyElementsOfType(Decision.Allowed.class);
    }

    private Authorizer start(AuthorizationSettings settings) throws InterruptedException {
        var wiring =
                new AuthorizationWiring(
                        settings,
                        AnonymousAccess.BY_ROLES,
                        Features.STANDARD,
                        closer,
                        new AuthorizationWiring.WebhookContext(() -> 0, Optional.empty()));
        wiring.follow(catalog);
        wiring.startRoles(Set.of(), catalog).awaitDone();
        return wiring.authorizer();
    }

    private static boolean mayRead(Authorizer authorizer, String secret) {
        var read = new Action.OnResource("get", "", "secrets", "", "default", secret);
        return authorizer.decide(KUBELET, read) instanceof Decision.Allowed;
    }
}
