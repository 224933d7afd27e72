package io.leme.gateway.server;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.common.lifecycle.Closer;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.authz.Rule;
import io.leme.gateway.config.AnonymousAccess;
import io.leme.gateway.config.AuthorizationSettings;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.kind.GatewayWrites;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.release.Features;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AuthorizationWiringTest extends EngineFixture {
    private static final User JANE = User.authenticated("jane", "", List.of());
    private static final User ANONYMOUS =
            new User("system:anonymous", "", List.of("system:unauthenticated"));

    private final Closer closer = new Closer();

    @AfterEach
    void stop() {
        closer.close();
    }

    @Test
    void beforeRolesAreReadOnlyHealthIsOpen() {
        Authorizer authorizer = wiring(AnonymousAccess.BY_ROLES).authorizer();

        assertThat(may(authorizer, ANONYMOUS, "get", "/readyz")).isTrue();
        assertThatThrownBy(() -> may(authorizer, JANE, "get", "/api"))
                .hasMessageEndingWith("roles and bindings have not been read yet");
    }

    @Test
    void healthAndDiscoveryAreOpenAsFarAsRolesSay() throws InterruptedException {
        bootstrap();
        Authorizer byRoles = start(AnonymousAccess.BY_ROLES);
        Authorizer withOpenHealth = start(AnonymousAccess.HEALTH_AND_VERSION);
        assertThat(may(byRoles, ANONYMOUS, "get", "/readyz")).isTrue();
        assertThat(may(byRoles, JANE, "get", "/api")).isTrue();
        assertThat(may(byRoles, JANE, "get", "/readyz/etcd")).isFalse();
        assertThat(may(byRoles, JANE, "head", "/readyz")).isFalse();
        assertThat(may(byRoles, JANE, "get", "/")).isFalse();

        for (String binding : List.of("system:discovery", "system:public-info-viewer")) {
            GatewayWrites.delete(
                    resource("rbac.authorization.k8s.io", "clusterrolebindings"),
                    name("", binding));
        }

        eventually(() -> !may(byRoles, ANONYMOUS, "get", "/readyz"));
        assertThat(may(byRoles, JANE, "get", "/api")).isFalse();
        eventually(() -> !may(withOpenHealth, JANE, "get", "/api"));
        assertThat(may(withOpenHealth, ANONYMOUS, "get", "/readyz/etcd")).isTrue();
    }

    @Test
    void aRefusalNamesTheAuthorizerOfEachReason() throws InterruptedException {
        var kubelet = User.authenticated("system:node:n1", "", List.of(User.NODES));
        var action = new Action.OnResource("delete", "", "secrets", "", "a", "b");

        assertThat(start(AnonymousAccess.BY_ROLES).decide(kubelet, action))
                .isEqualTo(new Decision.NoOpinion("node: can only read resources of this type"));
    }

    @Test
    void admissionAsksAboutAUserWithItsExtras() {
        var scoped =
                new User("jane", "", List.of(), new TreeMap<>(Map.of("scope", List.of("read"))));
        var admission = new AuthorizerCheck(new UnlessScoped());

        assertThat(List.of(JANE, scoped))
                .map(user ->
                        admission.allow(
                                user, "delete", new GroupResource("", "pods"), "", name("a", "b")))
                .containsExactly(true, false);
    }

    private AuthorizationWiring wiring(AnonymousAccess anonymous) {
        return new AuthorizationWiring(
                AuthorizationSettings.ByFlags.STANDARD,
                anonymous,
                Features.STANDARD,
                closer,
                new AuthorizationWiring.WebhookContext(() -> 0, Optional.empty()));
    }

    private Authorizer start(AnonymousAccess anonymous) throws InterruptedException {
        var wiring = wiring(anonymous);
        wiring.follow(catalog);
        wiring.startRoles(Set.of(), catalog).awaitDone();
        return wiring.authorizer();
    }

    private static boolean may(Authorizer authorizer, User user, String verb, String path) {
        return authorizer.decide(user, new Action.OnPath(verb, path)) instanceof Decision.Allowed;
    }

    private static final class UnlessScoped implements Authorizer {
        @Override
        public Decision decide(User user, Action action) {
            return user.extra().isEmpty() ? new Decision.Allowed("") : new Decision.Denied("");
        }

        @Override
        public List<Rule> rules(User user, String namespace) {
            return List.of();
        }
    }
}
