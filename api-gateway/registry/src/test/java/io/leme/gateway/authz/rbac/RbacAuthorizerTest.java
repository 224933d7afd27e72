package io.leme.gateway.authz.rbac;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.authn.ServiceAccountTokens;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.authz.Rule;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RbacAuthorizerTest {
    private static final User JANE = User.authenticated("jane", "", List.of("team"));
    private static final User ACCOUNT =
            ServiceAccountTokens.user(new NamespacedName("default", "reader"), "");
    private static final String READS_PODS =
            "'rules':[{'apiGroups':[''],'resources':['pods'],'verbs':['get','list']}]}";

    private final Cluster cluster = new Cluster();

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void aRoleHoldsInItsNamespaceForThoseWhoAreBound() {
        cluster.create(
                "{'kind':'Role','metadata':{'name':'r','namespace':'default'}," + READS_PODS);
        cluster.create(
                """
                {'kind':'RoleBinding','metadata':{'name':'b','namespace':'default'},
                'roleRef':{'kind':'Role','name':'r'},
                'subjects':[{'kind':'ServiceAccount','name':'reader'}]}
                """);

        eventually(() -> cluster.may(ACCOUNT, "list", "pods", "default"));

        assertThat(cluster.decide(ACCOUNT, "list", "pods", "default"))
                .isEqualTo(
                        new Decision.Allowed(
                                "RBAC: allowed by RoleBinding \"b/default\" of Role \"r\" to"
                                        + " ServiceAccount \"reader/default\""));
        assertThat(cluster.may(ACCOUNT, "delete", "pods", "default")).isFalse();
        assertThat(cluster.may(ACCOUNT, "list", "secrets", "default")).isFalse();
        assertThat(cluster.may(ACCOUNT, "list", "pods", "kube-system")).isFalse();
        assertThat(cluster.may(ACCOUNT, "list", "pods", "")).isFalse();
        assertThat(cluster.may(JANE, "list", "pods", "default")).isFalse();
        assertThat(cluster.granted().rules(ACCOUNT, "default"))
                .containsExactly(
                        new Rule.OnResources(
                                List.of("get", "list"), List.of(""), List.of("pods"), List.of()));
    }

    @Test
    void aClusterRoleHoldsWhereItIsBound() {
        cluster.create("{'kind':'ClusterRole','metadata':{'name':'r'}," + READS_PODS);
        cluster.create(
                """
                {'kind':'RoleBinding','metadata':{'name':'b','namespace':'default'},
                'roleRef':{'kind':'ClusterRole','name':'r'},
                'subjects':[{'kind':'User','name':'jane'}]}
                """);
        eventually(() -> cluster.may(JANE, "list", "pods", "default"));
        assertThat(cluster.may(JANE, "list", "pods", "kube-system")).isFalse();

        cluster.create(
                """
                {'kind':'ClusterRoleBinding','metadata':{'name':'c'},
                'roleRef':{'kind':'ClusterRole','name':'r'},
                'subjects':[{'kind':'Group','name':'team'}]}
                """);
        eventually(() -> cluster.may(JANE, "list", "pods", "kube-system"));
        assertThat(cluster.may(JANE, "list", "pods", "")).isTrue();

        cluster.set("ClusterRoleBinding", "c", "/subjects", "{'value':[]}");
        eventually(() -> !cluster.may(JANE, "list", "pods", ""));
        assertThat(cluster.may(JANE, "list", "pods", "default")).isTrue();

        cluster.delete("RoleBinding", new NamespacedName("default", "b"));
        eventually(() -> !cluster.may(JANE, "list", "pods", "default"));
    }

    @Test
    void aSubjectIsMatchedByItsKindAndItsExactName() {
        cluster.create("{'kind':'ClusterRole','metadata':{'name':'r'}," + READS_PODS);
        cluster.create(
                """
                {'kind':'RoleBinding','metadata':{'name':'b','namespace':'kube-system'},
                'roleRef':{'kind':'ClusterRole','name':'r'},
                'subjects':[{'kind':'User','name':'*'},{'kind':'Group','name':'*'},
                  {'kind':'User','name':'team'},{'kind':'Group','name':'jane'},
                  {'kind':'ServiceAccount','name':'reader','namespace':'default'},
                  {'kind':'ServiceAccount','name':'writer','namespace':''}]}
                """);
        eventually(() -> cluster.may(ACCOUNT, "list", "pods", "kube-system"));

        assertThat(
                        List.of(
                                JANE,
                                ServiceAccountTokens.user(
                                        new NamespacedName("kube-system", "reader"), ""),
                                ServiceAccountTokens.user(
                                        new NamespacedName("kube-system", "writer"), "")))
                .map(user -> cluster.may(user, "list", "pods", "kube-system"))
                .containsExactly(false, false, true);
    }

    @Test
    void aRoleThatIsNotThereGrantsNothingAndIsNamed() {
        cluster.create(
                """
                {'kind':'ClusterRoleBinding','metadata':{'name':'b'},
                'roleRef':{'kind':'ClusterRole','name':'gone'},
                'subjects':[{'kind':'User','name':'jane'}]}
                """);

        eventually(() ->
                cluster.decide(JANE, "list", "pods", "")
                        .equals(
                                new Decision.NoOpinion(
                                        "RBAC: clusterrole.rbac.authorization.k8s.io \"gone\" not"
                                                + " found")));
    }
}
