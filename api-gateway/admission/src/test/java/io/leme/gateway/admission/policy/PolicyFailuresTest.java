package io.leme.gateway.admission.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.ExpressionBudget;
import io.leme.gateway.admission.match.RequestRule;
import io.leme.gateway.admission.plugin.AdmissionRequests;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.WriteOptions;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Which requests validating policies see, and what follows from each kind of failure.
class PolicyFailuresTest extends PolicyFixture {
    private static final String DENY = "'validationActions':['Deny']";
    private static final String NEVER = "'validations':[{'expression':'false','message':'never'}]";
    private static final String ALWAYS = "'validations':[{'expression':'true'}]";
    private static final String PARAMETERS = "'paramKind':{'apiVersion':'v1','kind':'Secret'},";

    /// Each costs a fifth of the steps that one expression may take.
    private static final String COSTLY =
            "{'expression':'size(object.data.v) + size(object.data.v) > 0'}";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'validations':[{'expression':'object.none == 1'}]|no such key: none",
                "'validations':[{'expression':'1 +'}]|compilation failed",
                "'matchConditions':[{'expression':'object.none == 1'}]," + ALWAYS + "|no such key",
                "'matchConditions':[{'expression':'1 +'}]," + ALWAYS + "|compilation failed",
                "'matchConditions':[{'expression':'namespaceObject.metadata.name != ``'}],"
                        + ALWAYS
                        + "|resulted in error",
                "'variables':[{'name':'v','expression':'object.none'}],"
                        + "'validations':[{'expression':'variables.v == 1'}]"
                        + "|composited variable",
                "'variables':[{'name':'v','expression':'variables.v'}],"
                        + "'validations':[{'expression':'variables.v == 1'}]|depends on itself"
            })
    void theActionsOfTheBindingDecideAboutAnError(String spec, String why) {
        validate("configmaps", spec, DENY);
        assertThat(dryRun()).startsWith("422").contains(why);

        validate("configmaps", spec, "'validationActions':['Warn']");
        assertThat(dryRun()).isEqualTo("ok");
        validate("configmaps", spec, "'validationActions':['Audit']");
        assertThat(dryRun()).isEqualTo("ok");
        validate("configmaps", "'failurePolicy':'Ignore'," + spec, DENY);
        assertThat(dryRun()).isEqualTo("ok");
        assertThat(warnings).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'paramKind':{'apiVersion':'a.b/v1','kind':'C'},|{'name':'a'}"
                        + "|'p' denied request: failed to configure policy: failed to find",
                PARAMETERS + "|{'selector':{},'parameterNotFoundAction':'Deny'}|no params found",
                "'paramKind':{'apiVersion':'v1','kind':'Node'},|{'name':'a','namespace':'b'}"
                        + "|paramRef.namespace must not be provided",
                "'auditAnnotations':[{'key':'k','valueExpression':'string(object.none)'}],|null"
                        + "|no such key: none"
            })
    void errorsOfParametersAndAnnotationsDenyWhateverTheActionsAre(
            String spec, String reference, String why) {
        String binding = "'validationActions':['Warn'],'paramRef':" + reference;
        validate("configmaps", spec + ALWAYS, binding);
        assertThat(dryRun()).startsWith("422").contains(why);

        validate("configmaps", "'failurePolicy':'Ignore'," + spec + ALWAYS, binding);
        assertThat(dryRun()).isEqualTo("ok");
    }

    @Test
    void aVariableThatFailsDoesNotMatterWhereAnotherOperandDecides() {
        validate(
                "configmaps",
                "'variables':[{'name':'bad','expression':'object.none'},"
                        + "{'name':'good','expression':'object.metadata.name == `a`'}],"
                        + "'validations':[{'expression':'variables.bad == 1 || variables.good'}]",
                DENY);

        assertThat(dryRun()).isEqualTo("ok");
    }

    @Test
    void theExpressionsOfAPolicyShareABudget() {
        String object =
                "{'metadata':{'name':'a'},'data':{'v':'%s'}}".formatted("x".repeat(1_000_000));
        Runnable create = () -> create("configmaps", object, DRY_RUN);
        String many = "[" + String.join(",", Collections.nCopies(60, COSTLY)) + "]";

        validate("configmaps", "'validations':" + many, DENY);
        assertThat(outcome(create)).endsWith(ExpressionBudget.EXHAUSTED);
        validate("configmaps", "'matchConditions':" + many + "," + ALWAYS, DENY);
        assertThat(outcome(create)).endsWith(ExpressionBudget.EXHAUSTED);

        // Variables that nothing uses cost nothing.
        String variables =
                IntStream.range(0, 60)
                        .mapToObj(i -> COSTLY.replace("{", "{'name':'v" + i + "',"))
                        .collect(Collectors.joining(",", "'variables':[", "],"));
        validate("configmaps", variables + "'validations':[{'expression':'variables.v7'}]", DENY);
        assertThat(outcome(create)).isEqualTo("ok");
    }

    @Test
    void policiesAreAboutWebhookConfigurationsButNotAboutPolicies() {
        String configuration = "{'metadata':{'name':'%s'}}";
        create("mutatingwebhookconfigurations", configuration.formatted("old"));
        validate("*", NEVER, DENY);

        assertThat(
                        List.<Runnable>of(
                                () ->
                                        create(
                                                "validatingwebhookconfigurations",
                                                configuration.formatted("a")),
                                () ->
                                        create(
                                                "mutatingwebhookconfigurations",
                                                configuration.formatted("a")),
                                () ->
                                        find("mutatingwebhookconfigurations")
                                                .patch(
                                                        anna,
                                                        name("", "old"),
                                                        "",
                                                        ObjectNode::deepCopy,
                                                        WriteOptions.DEFAULT),
                                () -> delete("mutatingwebhookconfigurations", "old")))
                .map(PolicyFixture::outcome)
                .allSatisfy(each -> assertThat(each).endsWith("never"));
        create(
                "validatingadmissionpolicybindings",
                "{'metadata':{'name':'b'},'spec':{'policyName':'p'," + DENY + "}}");
        delete("validatingadmissionpolicybindings", "b");

        validating.bindings().remove("b");
        mutate("*", "", add("/metadata/labels", "{`by`: `policy`}"));
        assertThat(
                        create("validatingwebhookconfigurations", configuration.formatted("a"))
                                .meta()
                                .label("by"))
                .isEqualTo("policy");
    }

    @Test
    void aNamespaceCannotEvadeASelector() {
        NamespacedName guarded =
                create("namespaces", "{'metadata':{'name':'a','labels':{'guard':'on'}}}").name();
        validate(
                "*/*",
                NEVER,
                DENY + ",'matchResources':{'namespaceSelector':{'matchLabels':{'guard':'on'}}}");
        ObjectNode unlabelled =
                tree("{'apiVersion':'v1','kind':'Namespace','metadata':{'name':'a'}}");

        for (String subresource : List.of("status", "finalize")) {
            assertThat(
                            outcome(() ->
                                    find("namespaces")
                                            .update(
                                                    anna,
                                                    guarded,
                                                    subresource,
                                                    unlabelled,
                                                    WriteOptions.DEFAULT)))
                    .endsWith("never");
        }
        assertThat(outcome(() -> create("namespaces", "{'metadata':{'generateName':'b-'}}")))
                .isEqualTo("ok");
    }

    @Test
    void aCustomResourceThatIsNamedNamespacesIsNamespaced() {
        var resource = new GroupVersionResource("a.b", "v1", "namespaces");
        var request =
                AdmissionRequests.of(
                        anna.requester(),
                        resource,
                        "Namespace",
                        name("default", "a"),
                        null,
                        tree("{}"));
        List<String> any = List.of("*");

        assertThat(
                        new RequestRule(any, any, any, any, List.of(), "Namespaced")
                                .matches(request, resource))
                .isTrue();
        assertThat(
                        new RequestRule(any, any, any, any, List.of(), "Cluster")
                                .matches(request, resource))
                .isFalse();
    }

    @Test
    void aMessageThatIsNoSingleLineGivesWayToTheFixedOne() {
        for (String message : List.of("` `", "dyn(null)", "`a` + object.data.v")) {
            validate(
                    "configmaps",
                    "'validations':[{'expression':'false','message':'fixed',"
                            + "'messageExpression':'"
                            + message
                            + "'}]",
                    DENY);
            for (String value : List.of("b\\nc", "x".repeat(5 * 1024))) {
                String object = "{'metadata':{'name':'a'},'data':{'v':'" + value + "'}}";
                assertThat(outcome(() -> create("configmaps", object))).endsWith(": fixed");
            }
        }
    }

    @Test
    void eachSelectedParameterOfTheNamespaceIsEvaluated() {
        for (String namespace : List.of("default", "kube-system")) {
            for (String name : List.of("a", "b", "c")) {
                createIn(
                        secrets,
                        namespace,
                        "{'metadata':{'name':'%s','labels':{'n':'%s'}}}".formatted(name, name));
            }
        }
        String spec =
                PARAMETERS
                        + "'validations':[{'expression':'false','messageExpression':"
                        + "'params.metadata.namespace + params.metadata.name'}]";
        String binding =
                "'validationActions':['Warn'],'paramRef':{'selector':{'matchExpressions':"
                        + "[{'key':'n','operator':'NotIn','values':['c']}]}";

        validate("*", spec, binding + "}");
        assertThat(dryRun()).isEqualTo("ok");
        assertThat(outcome(() -> create("nodes", "{'metadata':{'name':'n'}}")))
                .contains("cannot use namespaced paramRef");
        validate("*", spec, binding + ",'namespace':'kube-system'}");
        assertThat(dryRun()).isEqualTo("ok");
        validate("*", spec, binding + ",'namespace':'kube-public'}");
        assertThat(dryRun()).isEqualTo("ok");

        assertThat(warnings)
                .map(each -> each.replaceFirst(".*: ", ""))
                .containsExactly("defaulta", "defaultb", "kube-systema", "kube-systemb");
    }

    private String dryRun() {
        return outcome(() -> create("configmaps", "{'metadata':{'name':'a'}}", DRY_RUN));
    }

    @Test
    void theNamespaceShowsNoFieldManagers() {
        String hidden = "!has(dyn(namespaceObject.metadata).managedFields)";
        validate(
                "configmaps",
                "'validations':[{'expression':'" + hidden + "'}]",
                "'validationActions':['Deny']");

        assertThat(namespaces.get(name("", "default"), "").meta().metadata().has("managedFields"))
                .isTrue();
        assertThat(outcome(() -> create("configmaps", "{'metadata':{'name':'a'}}")))
                .isEqualTo("ok");
    }
}
