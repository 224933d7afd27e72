package io.leme.gateway.admission.plugin;

import static io.leme.machinery.codec.syntax.SingleQuotedJson.tree;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.machinery.meta.GroupResource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuotaScopeTest {
    private static final String CPU = "{'containers':[{'resources':{'requests':{'cpu':'1'}}}]}";
    private static final String ZERO = "{'containers':[{'resources':{'requests':{'cpu':'0'}}}]}";
    private static final String INIT =
            "{'initContainers':[{'resources':{'limits':{'memory':'1'}}}]}";
    private static final String GPU =
            "{'containers':[{'resources':{'limits':{'example.com/gpu':'1'}}}]}";
    private static final String NEAR =
            "{'affinity':{'podAffinity':{'requiredDuringSchedulingIgnoredDuringExecution':[{}]}}}";
    private static final String FAR =
            "{'affinity':{'podAffinity':{'requiredDuringSchedulingIgnoredDuringExecution':"
                    + "[{'namespaces':['m']}]}}}";
    private static final String FAR_AWAY =
            "{'affinity':{'podAntiAffinity':{'preferredDuringSchedulingIgnoredDuringExecution':"
                    + "[{'podAffinityTerm':{'namespaceSelector':{}}}]}}}";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "Terminating|{'activeDeadlineSeconds':9}|true",
                "Terminating|{}|false",
                "NotTerminating|{'activeDeadlineSeconds':9}|false",
                "NotTerminating|{}|true",
                "BestEffort|{}|true",
                "BestEffort|" + CPU + "|false",
                "BestEffort|" + ZERO + "|true",
                "BestEffort|" + INIT + "|false",
                "BestEffort|" + GPU + "|true",
                "NotBestEffort|" + CPU + "|true",
                "NotBestEffort|{}|false",
                "PriorityClass|{'priorityClassName':'high'}|true",
                "PriorityClass|{}|false",
                "CrossNamespacePodAffinity|{}|false",
                "CrossNamespacePodAffinity|" + NEAR + "|false",
                "CrossNamespacePodAffinity|" + FAR + "|true",
                "CrossNamespacePodAffinity|" + FAR_AWAY + "|true"
            })
    void aScopeSelectsPods(String scope, String spec, boolean matches) {
        assertThat(matches("{'scopes':['" + scope + "']}", "pods", spec)).isEqualTo(matches);
        String selector =
                "{'matchExpressions':[{'scopeName':'" + scope + "','operator':'Exists'}]}";
        assertThat(matches("{'scopeSelector':" + selector + "}", "pods", spec)).isEqualTo(matches);
    }

    @ParameterizedTest
    @CsvSource({
        "In, high, true",
        "In, low, false",
        "In, '', false",
        "NotIn, high, false",
        "NotIn, low, true",
        "NotIn, '', true",
        "DoesNotExist, high, false",
        "DoesNotExist, '', true"
    })
    void priorityClassesAreSelectedByName(String operator, String name, boolean matches) {
        String selector =
                "{'scopeSelector':{'matchExpressions':[{'scopeName':'PriorityClass',"
                        + "'operator':'"
                        + operator
                        + "','values':['high']}]}}";
        String pod = "{'priorityClassName':'" + name + "'}";

        assertThat(matches(selector, "pods", pod)).isEqualTo(matches);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{'scopes':['BestEffort','Terminating']}|pods|false",
                "{'scopes':['BestEffort','NotTerminating']}|pods|true",
                "{'scopes':['BestEffort']}|services|false",
                "{}|services|true"
            })
    void allScopesHaveToMatchAndOnlyPodsHaveAny(String quota, String plural, boolean matches) {
        assertThat(matches(quota, plural, "{}")).isEqualTo(matches);
    }

    @ParameterizedTest
    @CsvSource({"wanted, true", "current, true", "target, true", "other, false"})
    void aClaimCountsForEachClassThatItIsBetween(String name, boolean matches) {
        String quota =
                "{'scopeSelector':{'matchExpressions':[{'scopeName':'VolumeAttributesClass',"
                        + "'operator':'In','values':['"
                        + name
                        + "']}]}}";
        String claim =
                "{'spec':{'volumeAttributesClassName':'wanted'},'status':"
                        + "{'currentVolumeAttributesClassName':'current','modifyVolumeStatus':"
                        + "{'targetVolumeAttributesClassName':'target'}}}";

        assertThat(QuotaScope.matches(tree(quota), ResourceUsage.CLAIMS, tree(claim)))
                .isEqualTo(matches);
    }

    private static boolean matches(String quota, String plural, String spec) {
        return QuotaScope.matches(
                tree(quota), new GroupResource("", plural), tree("{'spec':" + spec + "}"));
    }
}
