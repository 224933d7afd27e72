package io.leme.gateway.authz.rbac;

import static io.leme.fixtures.Eventually.eventually;
import static io.leme.machinery.codec.syntax.SingleQuotedJson.tree;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.authn.ServiceAccountTokens;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.release.Features;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BootstrapRolesTest {
    private static final User SCHEDULER =
            User.authenticated("system:kube-scheduler", "", List.of());
    private static final User NODE =
            User.authenticated("system:node:a", "", List.of("system:nodes"));

    private final Cluster cluster = new Cluster();

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void componentsMayDoTheirWork() {
        BootstrapRoles.createAll(cluster.catalog(), Features.STANDARD);

        eventually(() -> cluster.may(SCHEDULER, "list", "nodes", ""));
        User deployments =
                ServiceAccountTokens.user(
                        new NamespacedName("kube-system", "deployment-controller"), "");
        eventually(() -> cluster.may(deployments, "update", "pods", "default"));
        assertThat(cluster.may(SCHEDULER, "list", "secrets", "")).isFalse();
    }

    @Test
    void kubeletsGetNoRole() {
        BootstrapRoles.createAll(cluster.catalog(), Features.STANDARD);

        assertThat(cluster.get("ClusterRoleBinding", "system:node").has("subjects")).isFalse();
    }

    /// Nothing is awaited here but that the roles are said to be made.
    @Test
    void whenTheyAreMadeRequestsAreJudgedByThem() throws InterruptedException {
        cluster.create(
                """
                {'kind':'ClusterRoleBinding','metadata':{'name':'b'},
                'roleRef':{'kind':'ClusterRole','name':'admin'},
                'subjects':[{'kind':'User','name':'jane'}]}
                """);
        try (var gathered = ClusterRoleAggregator.start(cluster.catalog());
                var roles =
                        BootstrapRoles.start(
                                cluster.catalog(),
                                cluster.granted(),
                                Optional.of(gathered),
                                NodeBinding.KEPT,
                                Features.STANDARD)) {
            roles.awaitDone();

            User cleaner =
                    ServiceAccountTokens.user(
                            new NamespacedName("kube-system", "cronjob-controller"), "");
            User jane = User.authenticated("jane", "", List.of());
            assertThat(cluster.may(SCHEDULER, "list", "pods", "")).isTrue();
            assertThat(cluster.may(NODE, "update", "nodes", "")).isFalse();
            assertThat(cluster.may(cleaner, "delete", "pods", "default")).isTrue();
            assertThat(cluster.may(jane, "create", "secrets", "default")).isTrue();
            assertThat(cluster.may(account("token-cleaner"), "delete", "secrets", "kube-system"))
                    .isTrue();
            assertThat(cluster.may(account("bootstrap-signer"), "get", "configmaps", "kube-public"))
                    .isTrue();
            assertThat(cluster.may(account("service-controller"), "list", "services", "")).isTrue();
            assertThat(roles.isDone()).isTrue();
        }
    }

    @Test
    void whatIsThereIsCompletedAndKeepsWhatWasAdded() {
        BootstrapRoles.createAll(cluster.catalog(), Features.STANDARD);
        String role = "system:kube-dns";
        String version = version(role);
        BootstrapRoles.createAll(cluster.catalog(), Features.STANDARD);
        assertThat(version(role)).isEqualTo(version);

        String added = "{'apiGroups':[''],'resources':['pods'],'verbs':['get']}";
        cluster.set("ClusterRole", role, "/rules", "{'value':[" + added + "]}");
        cluster.set("ClusterRoleBinding", role, "/subjects", "{'value':[]}");
        BootstrapRoles.createAll(cluster.catalog(), Features.STANDARD);

        String restored = "{'apiGroups':[''],'resources':['%s'],'verbs':['%s']}";
        assertThat(cluster.get("ClusterRole", role).path("rules"))
                .containsExactly(
                        tree(added),
                        tree(restored.formatted("endpoints", "list")),
                        tree(restored.formatted("endpoints", "watch")),
                        tree(restored.formatted("services", "list")),
                        tree(restored.formatted("services", "watch")));
        assertThat(cluster.get("ClusterRoleBinding", role).path("subjects"))
                .containsExactly(
                        tree(
                                "{'kind':'ServiceAccount','name':'kube-dns',"
                                        + "'namespace':'kube-system'}"));
    }

    @Test
    void whatIsNotToBeUpdatedStaysAsItIs() {
        BootstrapRoles.createAll(cluster.catalog(), Features.STANDARD);
        cluster.set(
                "ClusterRole",
                "system:kube-dns",
                "/metadata/annotations",
                "{'value':{'rbac.authorization.kubernetes.io/autoupdate':'false'}}");
        cluster.set("ClusterRole", "system:kube-dns", "/rules", "{'value':[]}");

        BootstrapRoles.createAll(cluster.catalog(), Features.STANDARD);

        assertThat(cluster.get("ClusterRole", "system:kube-dns").path("rules")).isEmpty();
    }

    @Test
    void rolesGatherTheRulesOfOthers() {
        try (var _ = ClusterRoleAggregator.start(cluster.catalog())) {
            BootstrapRoles.createAll(cluster.catalog(), Features.STANDARD);
            cluster.create(
                    """
                    {'kind':'ClusterRoleBinding','metadata':{'name':'b'},
                    'roleRef':{'kind':'ClusterRole','name':'admin'},
                    'subjects':[{'kind':'User','name':'jane'}]}
                    """);
            User jane = User.authenticated("jane", "", List.of());
            eventually(() -> cluster.may(jane, "get", "pods", "default"));
            eventually(() -> cluster.may(jane, "create", "secrets", "default"));
            assertThat(cluster.may(jane, "create", "things", "default")).isFalse();

            cluster.create(
                    """
                    {'kind':'ClusterRole','metadata':{'name':'things',
                    'labels':{'rbac.authorization.k8s.io/aggregate-to-edit':'true'}},
                    'rules':[{'apiGroups':[''],'resources':['things'],'verbs':['create']}]}
                    """);
            eventually(() -> cluster.may(jane, "create", "things", "default"));
            assertThat(cluster.get("ClusterRole", "admin").findValuesAsText("manager"))
                    .contains("clusterrole-aggregation-controller");

            cluster.delete("ClusterRole", new NamespacedName("", "system:aggregate-to-view"));
            eventually(() -> cluster.get("ClusterRole", "view").path("rules").isEmpty());
        }
    }

    @Test
    void aBindingOfAStandardNameToAnotherRoleIsReplaced() {
        String binding =
                """
                {'kind':'ClusterRoleBinding','metadata':{'name':'%s','annotations':{
                 'rbac.authorization.kubernetes.io/autoupdate':'%s'}},
                 'roleRef':{'kind':'ClusterRole','name':'cluster-admin'},
                 'subjects':[{'kind':'User','name':'jane'}]}
                """;
        cluster.create(binding.formatted("system:discovery", true));
        cluster.create(binding.formatted("system:basic-user", false));

        BootstrapRoles.createAll(cluster.catalog(), Features.STANDARD);

        assertThat(cluster.get("ClusterRoleBinding", "system:discovery").findValuesAsText("name"))
                .containsOnly("system:discovery", "system:authenticated");
        assertThat(cluster.get("ClusterRoleBinding", "system:basic-user").findValuesAsText("name"))
                .containsOnly("system:basic-user", "cluster-admin", "jane");
    }

    @Test
    void labelsAndAggregationRulesAreRestored() {
        String role =
                """
                {'kind':'ClusterRole','metadata':{'name':'%s',
                  'labels':{'kubernetes.io/bootstrapping':'own'}},
                 'aggregationRule':{'clusterRoleSelectors':[{'matchLabels':{'a':'b'}}]}}
                """;
        cluster.create(role.formatted("view"));
        cluster.create(role.formatted("system:discovery"));

        BootstrapRoles.createAll(cluster.catalog(), Features.STANDARD);

        assertThat(cluster.get("ClusterRole", "system:discovery").has("aggregationRule")).isFalse();
        var view = cluster.get("ClusterRole", "view");
        assertThat(view.at("/aggregationRule").findValues("matchLabels"))
                .containsExactly(
                        tree("{'a':'b'}"),
                        tree("{'rbac.authorization.k8s.io/aggregate-to-view':'true'}"));
        assertThat(ObjectMeta.of(view).labels())
                .containsEntry("kubernetes.io/bootstrapping", "own")
                .containsEntry("rbac.authorization.k8s.io/aggregate-to-edit", "true");
        assertThat(ObjectMeta.of(view).annotations())
                .containsEntry(RoleReconciliation.AUTOUPDATE, "true");
    }

    @Test
    void anAggregatedRoleThatIsRefusedHoldsUpNoOtherAndIsTriedAgain() throws InterruptedException {
        for (String name : List.of("a", "b")) {
            cluster.create(
                    """
                    {'kind':'ClusterRole','metadata':{'name':'%s'},
                     'rules':[{'apiGroups':[''],'resources':['secrets'],'verbs':['get']}],
                     'aggregationRule':{'clusterRoleSelectors':[{'matchLabels':{'a':'b'}}]}}
                    """
                            .formatted(name));
        }
        cluster.refused.add("a");

        try (var aggregator =
                new ClusterRoleAggregator(cluster.resource("ClusterRole"), Duration.ofMillis(50))) {
            aggregator.awaitCurrent();
            assertThat(cluster.get("ClusterRole", "a").path("rules")).hasSize(1);
            assertThat(cluster.get("ClusterRole", "b").path("rules")).isEmpty();

            cluster.refused.clear();
            eventually(() -> cluster.get("ClusterRole", "a").path("rules").isEmpty());
        }
    }

    @Test
    void anAggregatorThatLagsBringsNoWithdrawnRuleBack() {
        cluster.create(
                """
                {'kind':'ClusterRole','metadata':{'name':'part','labels':{'a':'b'}},
                 'rules':[{'apiGroups':[''],'resources':['secrets'],'verbs':['get']}]}
                """);
        cluster.create(
                """
                {'kind':'ClusterRole','metadata':{'name':'all'},
                 'aggregationRule':{'clusterRoleSelectors':[{'matchLabels':{'a':'b'}}]}}
                """);
        Resource roles = cluster.resource("ClusterRole");
        var afterWrite = new CompletableFuture<ObjectNode>();
        var overtaken =
                new Resource() {
                    @Override
                    public ResourceDefinition definition() {
                        return roles.definition();
                    }

                    @Override
                    public ObjectWatch watch(String namespace, ListOptions options) {
                        return roles.watch(namespace, options);
                    }

                    @Override
                    public Written apply(
                            RequestContext context,
                            NamespacedName name,
                            String subresource,
                            ObjectNode role,
                            WriteOptions options) {
                        cluster.set("ClusterRole", "part", "/rules", "{'value':[]}");
                        cluster.set(
                                "ClusterRole", "all", "/metadata/labels", "{'value':{'c':'d'}}");
                        try {
                            return roles.apply(context, name, subresource, role, options);
                        } finally {
                            afterWrite.complete(cluster.get("ClusterRole", "all"));
                        }
                    }
                };

        try (var _ = new ClusterRoleAggregator(overtaken, Duration.ofMillis(50))) {
            assertThat(afterWrite.join().path("rules")).isEmpty();
        }
    }

    private String version(String role) {
        return cluster.get("ClusterRole", role).path("metadata").path("resourceVersion").asText();
    }

    private static User account(String name) {
        return ServiceAccountTokens.user(new NamespacedName("kube-system", name), "");
    }
}
