package io.leme.gateway.server;

import static io.leme.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.authn.User;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.authz.node.NodeAuthorizer;
import io.leme.gateway.config.ApiSettings;
import io.leme.gateway.config.BuiltInPlugin;
import io.leme.gateway.config.UpSettings;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.kind.EngineFixture;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// What kubelets may do in `leme up`, with and without `--nodes`.
class NodeAuthorizationTest extends EngineFixture {
    private static final User KUBELET =
            User.authenticated("system:node:n1", "", List.of(User.NODES));

    private final Closer closer = new Closer();

    @AfterEach
    void stop() {
        closer.close();
    }

    @Test
    void withNodesAKubeletReadsOnlyItsPodsSecretsWhateverRanBefore() throws InterruptedException {
        bootstrap();
        create(
                resource("", "pods"),
                """
                {'metadata':{'name':'p'},'spec':{'nodeName':'n1',
                 'imagePullSecrets':[{'name':'own'}],'containers':[{'name':'c','image':'i'}]}}
                """);
        assertThat(mayRead(start(), "other")).isTrue();

        Authorizer withNodes = start("--nodes", "1");
        eventually(() -> mayRead(withNodes, "own"));
        assertThat(mayRead(withNodes, "other")).isFalse();

        assertThat(mayRead(start(), "other")).isTrue();
    }

    @Test
    void onlyWithNodesAreTheWritesOfKubeletsRestricted() {
        assertThat(api("--nodes", "0").admission()).contains(BuiltInPlugin.NODE_RESTRICTION);
        assertThat(api().admission()).doesNotContain(BuiltInPlugin.NODE_RESTRICTION);
    }

    /// The catalog is empty, so an attempt to watch pods would fail.
    @Test
    void whatSimulatedNodesDoNeedsNoWatchOfPods() {
        try (var nodes = new NodeAuthorizer()) {
            nodes.followOnDemand(new ResourceCatalog(List.of()));

            assertThat(
                            List.of(
                                    new Action.OnResource("update", "", "pods", "status", "a", "p"),
                                    new Action.OnResource("delete", "", "pods", "", "a", "p"),
                                    new Action.OnResource("create", "", "events", "", "a", "")))
                    .map(action -> nodes.decide(KUBELET, action))
                    .hasOnlyElementsOfType(Decision.Allowed.class);
        }
    }

    private Authorizer start(String... flags) throws InterruptedException {
        var wiring = new AuthorizationWiring(api(flags).authorization(), closer);
        wiring.follow(catalog);
        wiring.startRoles(Set.of(), catalog).awaitDone();
        return wiring.authorizer();
    }

    private static ApiSettings api(String... flags) {
        return ((UpSettings.Request.Start) UpSettings.parse(List.of(flags))).settings().api();
    }

    private static boolean mayRead(Authorizer authorizer, String secret) {
        var read = new Action.OnResource("get", "", "secrets", "", "default", secret);
        return authorizer.decide(KUBELET, read) instanceof Decision.Allowed;
    }
}
