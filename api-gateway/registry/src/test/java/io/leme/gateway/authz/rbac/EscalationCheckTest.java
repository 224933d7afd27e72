package io.leme.gateway.authz.rbac;

import static io.leme.fixtures.Eventually.eventually;
import static io.leme.machinery.codec.syntax.SingleQuotedJson.tree;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.registry.RequestContext;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.option.WriteOptions;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class EscalationCheckTest {
    private static final User JANE = User.authenticated("jane", "", List.of());
    private static final User BY_JANE = new User(JANE.name(), "", JANE.groups());
    private static final String ROLE =
            """
            {'kind':'Role','metadata':{'name':'%s','namespace':'default'},
            'rules':[{'apiGroups':[''],'resources':['%s'],'verbs':['get','list']}]}
            """;
    private static final String BINDING =
            """
            {'kind':'RoleBinding','metadata':{'name':'%1$s','namespace':'default'},
            'roleRef':{'kind':'Role','name':'%1$s'},
            'subjects':[{'kind':'User','name':'jane'}]}
            """;

    private final Cluster cluster = new Cluster();

    @BeforeEach
    void janeMayReadPods() {
        cluster.create(ROLE.formatted("pods", "pods"));
        cluster.create(ROLE.formatted("secrets", "secrets"));
        cluster.create(BINDING.formatted("pods"));
        eventually(() -> cluster.may(JANE, "list", "pods", "default"));
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void nobodyWritesARoleWithMoreThanTheyHave() {
        assertThatCode(() -> cluster.create(BY_JANE, ROLE.formatted("same", "pods")))
                .doesNotThrowAnyException();

        assertThatThrownBy(() -> cluster.create(BY_JANE, ROLE.formatted("more", "secrets")))
                .hasMessage(
                        """
                        roles.rbac.authorization.k8s.io "more" is forbidden: user "jane" \
                        (groups=["system:authenticated"]) is attempting to grant RBAC permissions \
                        not currently held:
                        {APIGroups:[""], Resources:["secrets"], Verbs:["get" "list"]}\
                        """);
    }

    @Test
    void nobodyBindsARoleWithMoreThanTheyHave() {
        assertThatThrownBy(() -> cluster.create(BY_JANE, BINDING.formatted("secrets")))
                .hasMessageContaining("Resources:[\"secrets\"], Verbs:[\"get\" \"list\"]");
        assertThatThrownBy(() -> cluster.create(BY_JANE, BINDING.formatted("gone")))
                .hasMessage("roles.rbac.authorization.k8s.io \"gone\" not found");
    }

    @Test
    void twoVerbsMakeUpForIt() {
        cluster.create(
                """
                {'kind':'ClusterRole','metadata':{'name':'trusted'},
                'rules':[{'apiGroups':['rbac.authorization.k8s.io'],'resources':['roles'],
                'verbs':['bind','escalate']}]}
                """);
        cluster.create(
                """
                {'kind':'ClusterRoleBinding','metadata':{'name':'trusted'},
                'roleRef':{'kind':'ClusterRole','name':'trusted'},
                'subjects':[{'kind':'User','name':'jane'}]}
                """);
        eventually(() -> !cluster.granted().rules(JANE, "").isEmpty());

        assertThatCode(
                        () -> {
                            cluster.create(BY_JANE, ROLE.formatted("more", "secrets"));
                            cluster.create(BY_JANE, BINDING.formatted("more"));
                        })
                .doesNotThrowAnyException();
    }

    @Test
    void aRuleForTheEmptyNameGivesNoRuleForAllNames() {
        grant("{'apiGroups':[''],'resources':['secrets'],'verbs':['get'],'resourceNames':['']}");
        String rule = "{'apiGroups':[''],'resources':['secrets'],'verbs':['get']%s}";

        cluster.create(BY_JANE, clusterRole("same", rule.formatted(",'resourceNames':['']")));
        cluster.create(clusterRole("all", rule.formatted("")));
        for (String object :
                List.of(clusterRole("more", rule.formatted("")), clusterBinding("all"))) {
            assertThatThrownBy(() -> cluster.create(BY_JANE, object))
                    .hasMessageEndingWith(
                            "{APIGroups:[\"\"], Resources:[\"secrets\"], Verbs:[\"get\"]}");
        }
    }

    @Test
    void missingPermissionsAreSortedAndQuoted() {
        String rules =
                """
                {'nonResourceURLs':['/x'],'verbs':['put','post']},
                {'apiGroups':['z','a'],'resources':['r'],'verbs':['get'],'resourceNames':['']},
                {'apiGroups':['z'],'resources':['r'],'verbs':['\\t'],'resourceNames':['']}
                """;

        assertThatThrownBy(() -> cluster.create(BY_JANE, clusterRole("r", rules)))
                .hasMessageEndingWith(
                        """
                        held:
                        {APIGroups:["a"], Resources:["r"], ResourceNames:[""], Verbs:["get"]}
                        {APIGroups:["z"], Resources:["r"], ResourceNames:[""], Verbs:["get" "\\t"]}
                        {NonResourceURLs:["/x"], Verbs:["post"]}
                        {NonResourceURLs:["/x"], Verbs:["put"]}\
                        """);
    }

    @Test
    void onlyOwnersAndFinalizersChangeWithoutThePermissions() {
        cluster.create(clusterRole("r", "{'nonResourceURLs':['/x'],'verbs':['put']}"));
        cluster.create(clusterBinding("r").replace("jane", "joe"));

        for (String kind : List.of("ClusterRole", "ClusterRoleBinding")) {
            cluster.merge(
                    BY_JANE,
                    kind,
                    "r",
                    """
                    {'metadata':{'finalizers':['a.b/c'],
                     'ownerReferences':[{'apiVersion':'v1','kind':'Node','name':'n','uid':'1'}]}}
                    """);
            for (String field :
                    List.of(
                            "'annotations':{'a':'b'}",
                            "'labels':{'a':'b'}",
                            "'generateName':'a'")) {
                assertThatThrownBy(() ->
                                cluster.merge(BY_JANE, kind, "r", "{'metadata':{" + field + "}}"))
                        .hasMessageContaining("not currently held");
            }
        }
    }

    @Test
    void anAggregationRuleIsSetAndRemovedOnlyWithAllPermissions() {
        String aggregated =
                "{'kind':'ClusterRole','metadata':{'name':'%s'},"
                        + "'aggregationRule':{'clusterRoleSelectors':[{}]}}";
        String refusal = "must have cluster-admin privileges to use the aggregationRule";
        cluster.create(aggregated.formatted("old"));
        grant("{'apiGroups':['*'],'resources':['*'],'verbs':['get','create','update']}");

        assertThatThrownBy(() -> cluster.create(BY_JANE, aggregated.formatted("new")))
                .hasMessageEndingWith(refusal);
        assertThatThrownBy(() ->
                        cluster.merge(BY_JANE, "ClusterRole", "old", "{'aggregationRule':null}"))
                .hasMessageEndingWith(refusal);
    }

    @Test
    void aRoleWithBillionsOfPermissionsIsNotTakenApart() {
        String rule = "{'apiGroups':[%1$s],'resources':[%1$s],'verbs':[%1$s]}";

        assertThatThrownBy(() ->
                        cluster.create(BY_JANE, clusterRole("r", rule.formatted(words(2000)))))
                .hasMessageContaining("more than 100000 combinations");
        assertThatThrownBy(
                        () -> cluster.create(BY_JANE, clusterRole("r", rule.formatted(words(20)))))
                .hasMessageMatching("(?s).*\\nand \\d+ more");

        grant(rule.formatted(words(2001)));
        cluster.create(BY_JANE, clusterRole("r", rule.formatted(words(2000))));
    }

    @Test
    void escalateOnANameCountsWhereTheUrlHasThatName() {
        grant("{'apiGroups':['*'],'resources':['*'],'verbs':['escalate'],'resourceNames':['r']}");
        String rule = "{'nonResourceURLs':['/x'],'verbs':['put']}";

        assertThatThrownBy(() -> cluster.create(BY_JANE, clusterRole("r", rule)))
                .hasMessageContaining("not currently held");
        assertThatThrownBy(() -> put("other", rule)).hasMessageContaining("not currently held");
        put("r", rule);
        put("r", rule.replace("put", "get"));
    }

    private void put(String name, String rules) {
        cluster.resource("ClusterRole")
                .update(
                        new RequestContext(BY_JANE, _ -> {}),
                        new NamespacedName("", name),
                        "",
                        tree(clusterRole(name, rules)),
                        WriteOptions.DEFAULT);
    }

    private static String words(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> "'w" + i + "'")
                .collect(Collectors.joining(","));
    }

    private void grant(String rules) {
        cluster.create(clusterRole("held", rules));
        cluster.create(clusterBinding("held"));
        eventually(() -> !cluster.granted().rules(JANE, "").isEmpty());
    }

    private static String clusterRole(String name, String rules) {
        return "{'kind':'ClusterRole','metadata':{'name':'%s'},'rules':[%s]}"
                .formatted(name, rules);
    }

    private static String clusterBinding(String role) {
        return """
        {'kind':'ClusterRoleBinding','metadata':{'name':'%1$s'},
        'roleRef':{'kind':'ClusterRole','name':'%1$s'},'subjects':[{'kind':'User','name':'jane'}]}
        """
                .formatted(role);
    }
}
