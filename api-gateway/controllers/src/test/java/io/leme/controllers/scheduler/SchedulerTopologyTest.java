package io.leme.controllers.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.machinery.apiclient.ApiKind;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SchedulerTopologyTest extends SchedulerFixture {

    @Test
    void aRequiredSpreadKeepsTheSkewAndWaitsForMoreDomains() {
        node("a", "zone: one");
        node("b", "zone: two");
        node("plain", "");
        IntStream.range(0, 3).forEach(i -> pod("web" + i, spread("minDomains: 3")));
        assertThat(nodesOfAllPods()).containsExactlyInAnyOrder("a", "b", "");
        assertThat(whyPending("web2"))
                .contains(
                        """
                        1 node(s) didn't match pod topology spread constraints (missing required \
                        label), 2 node(s) didn't match pod topology spread constraints.\
                        """);

        patch(ApiKind.NODE, "plain", "metadata: {labels: {zone: three}}");

        assertThat(nodeOf("web2")).isEqualTo("plain");
    }

    @Test
    void theInclusionPoliciesSayWhetherAnUnusableDomainCounts() {
        node("a", "zone: one, disk: ssd");
        node("b", "zone: two");
        patch(ApiKind.NODE, "b", "spec: {taints: [{key: a, effect: NoSchedule}]}");
        pod("web0", spread(""));

        pod("web1", spread(""));
        pod("web2", spread("nodeTaintsPolicy: Honor"));
        pod("web3", spread("") + "nodeSelector: {disk: ssd}");
        pod("web4", spread("nodeAffinityPolicy: Ignore") + "nodeSelector: {disk: ssd}");

        assertThat(nodesOfAllPods()).containsExactly("a", "", "a", "a", "");
    }

    @Test
    void matchLabelKeysCountOnlyThePodsOfOneRevision() {
        node("a", "zone: one");
        pod("web0", "");
        String spec = spread("minDomains: 2, matchLabelKeys: [hash]");

        create(
                ApiKind.POD,
                "metadata: {name: web1, labels: {app: web, hash: new}}\nspec:\n"
                        + (requests("") + spec).indent(2));
        pod("web2", spec);

        assertThat(nodesOfAllPods()).containsExactly("a", "a", "");
    }

    @Test
    void aPodWithAffinityFollowsItsPartnerWhenThatArrives() {
        node("a", "");
        node("b", "");
        pod("web", required("podAffinity", "db", ""));
        assertThat(whyPending("web")).contains("2 node(s) didn't match pod affinity rules.");

        pod("db", "nodeName: b");

        assertThat(nodeOf("web")).isEqualTo("b");
    }

    @Test
    void theFirstPodOfAGroupWithAffinityToItselfMayGoAnywhere() {
        node("a", "");
        node("b", "");

        IntStream.range(0, 3).forEach(i -> pod("web" + i, required("podAffinity", "web", "")));

        assertThat(nodesOfAllPods()).doesNotContain("").containsOnly(nodeOf("web0"));
    }

    @Test
    void antiAffinityHoldsInBothDirectionsUntilTheOtherPodIsGone() {
        node("a", "");
        pod("db", required("podAntiAffinity", "web", ""));
        pod("web", "");
        pod("cache", required("podAntiAffinity", "db", ""));
        assertThat(whyPending("web")).contains("didn't satisfy existing pods anti-affinity rules");
        assertThat(whyPending("cache")).contains("didn't match pod anti-affinity rules");

        removePod("db");

        assertThat(nodesOfAllPods()).containsExactly("a", "a");
    }

    @Test
    void aNamespaceSelectorFollowsTheLabelsOfNamespaces() {
        node("a", "");
        pod("db", "");
        pod("web", required("podAffinity", "db", "namespaceSelector: {matchLabels: {team: a}}"));
        assertThat(nodeOf("web")).isEmpty();

        patch(ApiKind.NAMESPACE, "default", "metadata: {labels: {team: a}}");

        assertThat(nodeOf("web")).isEqualTo("a");
    }

    private static String spread(String more) {
        return """
        topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule,
           labelSelector: {matchLabels: {app: web}}, %s}
        """
                .formatted(more);
    }
}
