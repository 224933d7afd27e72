package io.leme.gateway.admission.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.admission.AdmissionExpressions.EvaluationException;
import io.leme.gateway.admission.AdmissionExpressions.ResultType;
import io.leme.gateway.admission.ExpressionBudget;
import io.leme.gateway.admission.PolicyExpressionCheck;
import io.leme.gateway.cel.RequestExpressions;
import io.leme.machinery.codec.ApiObject;
import java.util.HashMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Admission policies that are evaluated for requests to the resource engine.
class AdmissionPoliciesTest extends PolicyFixture {
    private static final String CONFIG_MAPS =
            "'matchConstraints':{'resourceRules':[{'apiGroups':[''],'apiVersions':['v1'],"
                    + "'operations':['CREATE','UPDATE'],'resources':['configmaps']}]}";

    private final RequestExpressions language = new RequestExpressions(() -> 0);

    @BeforeEach
    void start() {
        use(new PolicyExpressionCheck(language), mutating, validating);
    }

    @Test
    void aViolationIsDeniedInTheWordsOfKubernetes() {
        validateConfigMaps("'validations':[{'expression':'object.data.size() <= 1'}]", "'Deny'");

        create("configmaps", "{'metadata':{'name':'one'},'data':{'a':'1'}}");
        assertRefused(
                422,
                "configmaps \"two\" is forbidden: ValidatingAdmissionPolicy 'p' with binding 'b'"
                        + " denied request: failed expression: object.data.size() <= 1",
                () -> create("configmaps", "{'metadata':{'name':'two'},'data':{'a':'1','b':'2'}}"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{'expression':'false','message':'never'}|422|never",
                "{'expression':'false','messageExpression':'request.namespace'}|422|default",
                "{'expression':'false','messageExpression':'object.metadata.namespace'}"
                        + "|422|default",
                "{'expression':'false','message':'never','reason':'Forbidden'}|403|never",
                "{'expression':'false','message':'never',"
                        + "'messageExpression':'object.metadata.name'}|422|a",
                "{'expression':'false','message':'never',"
                        + "'messageExpression':'object.none'}|422|never",
                "{'expression':'object.none == 1'}"
                        + "|422|expression 'object.none == 1' resulted in error: no such key: none",
                "{'expression':'variables.size < 1'}|422|failed expression: variables.size < 1",
                "{'expression':'params.data.limit == \\\"9\\\"'}"
                        + "|422|failed expression: params.data.limit == \"9\"",
                "{'expression':'namespaceObject.metadata.name != \\\"default\\\"'}"
                        + "|422|failed expression: namespaceObject.metadata.name != \"default\"",
                "{'expression':'authorizer.group(\\\"\\\").resource(\\\"nodes\\\")"
                        + ".check(\\\"get\\\").allowed()','message':'no node'}|422|no node",
                "{'expression':'!authorizer.requestResource.check(\\\"x\\\").reason()"
                        + ".startsWith(\\\"anna\\\")','message':'anna'}|422|anna"
            })
    void expressionsSeeTheRequest(String validation, int code, String message) {
        create("configmaps", "{'metadata':{'name':'limits'},'data':{'limit':'3'}}");
        validateConfigMaps(
                "'paramKind':{'apiVersion':'v1','kind':'ConfigMap'},"
                        + "'variables':[{'name':'size','expression':'object.data.size()'}],"
                        + "'validations':["
                        + validation
                        + "]",
                "'Deny'");

        assertRefused(
                code,
                "configmaps \"a\" is forbidden: ValidatingAdmissionPolicy 'p' with binding 'b'"
                        + " denied request: "
                        + message,
                () -> create("configmaps", "{'metadata':{'name':'a'},'data':{'k':'v'}}"));
    }

    @Test
    void aBindingCanWarnOnly() {
        validateConfigMaps(
                "'validations':[{'expression':'false','message':'old'}]", "'Warn','Audit'");

        create("configmaps", "{'metadata':{'name':'a'}}");

        assertThat(warnings)
                .containsExactly(
                        "Validation failed for ValidatingAdmissionPolicy 'p' with binding 'b':"
                                + " old");
    }

    @Test
    void aPolicyThatFailsOpenLetsRequestsPass() {
        String spec = "'validations':[{'expression':'object.data.k == object.data.j'}]";
        validateConfigMaps("'failurePolicy':'Fail'," + spec, "'Deny'");
        assertThatThrownBy(() -> create("configmaps", "{'metadata':{'name':'a'}}"))
                .hasMessageContaining("no such key: data");

        validateConfigMaps("'failurePolicy':'Ignore'," + spec, "'Deny'");

        create("configmaps", "{'metadata':{'name':'a'}}");
        assertThatThrownBy(() ->
                        create("configmaps", "{'metadata':{'name':'b'},'data':{'k':'1','j':'2'}}"))
                .as("the policy is in force")
                .hasMessageContaining("failed expression");
    }

    @Test
    void missingParametersAreDeniedWhereTheBindingSaysSo() {
        validateConfigMaps(
                "'paramKind':{'apiVersion':'v1','kind':'ConfigMap'},"
                        + "'validations':[{'expression':'false'}]",
                "'Deny'");

        assertRefused(
                422,
                "configmaps \"a\" is forbidden: ValidatingAdmissionPolicy 'p' with binding 'b'"
                        + " denied request: failed to configure binding: no params found for policy"
                        + " binding with `Deny` parameterNotFoundAction",
                () -> create("configmaps", "{'metadata':{'name':'a'}}"));
    }

    @Test
    void aConfigurationIsMergedAsByServerSideApply() {
        bindMutation(
                "{'apiGroups':[''],'apiVersions':['v1'],'operations':['CREATE'],"
                        + "'resources':['pods']}",
                "{'patchType':'ApplyConfiguration','applyConfiguration':{'expression':'"
                        + "Object{metadata: Object.metadata{labels: {\\\"by\\\": \\\"policy\\\"}},"
                        + " spec: Object.spec{containers: object.spec.containers.map(c,"
                        + " Object.spec.containers{name: c.name, imagePullPolicy: \\\"Never\\\"})}}"
                        + "'}}");

        ApiObject pod =
                create(
                        "pods",
                        "{'metadata':{'name':'p','labels':{'a':'b'}},"
                                + "'spec':{'containers':[{'name':'c','image':'i'}]}}");

        assertThat(pod.tree().at("/metadata/labels")).isEqualTo(tree("{'a':'b','by':'policy'}"));
        assertThat(pod.tree().at("/spec/containers")).hasSize(1);
        assertThat(pod.tree().at("/spec/containers/0/image").asText()).isEqualTo("i");
        assertThat(pod.tree().at("/spec/containers/0/imagePullPolicy").asText()).isEqualTo("Never");
    }

    @Test
    void aPatchOfAPolicyIsAJsonPatch() {
        bindMutation(
                "{'apiGroups':[''],'apiVersions':['v1'],'operations':['*'],"
                        + "'resources':['configmaps']}",
                "{'patchType':'JSONPatch','jsonPatch':{'expression':'"
                        + "[JSONPatch{op: \\\"add\\\", path: \\\"/metadata/annotations\\\","
                        + " value: {\\\"a/b\\\": request.operation}},"
                        + " JSONPatch{op: \\\"add\\\", path: \\\"/metadata/annotations/\\\""
                        + " + jsonpatch.escapeKey(\\\"c/d\\\"), value: \\\"1\\\"}]'}}");

        ApiObject made = create("configmaps", "{'metadata':{'name':'a'},'data':{'k':'v'}}");

        assertThat(made.tree().at("/metadata/annotations"))
                .isEqualTo(tree("{'a/b':'CREATE','c/d':'1'}"));
    }

    @ParameterizedTest
    @CsvSource({"a,b,true", "b,c,false", "a,a,false"})
    void rulesCanNameObjects(String included, String excluded, boolean matches) {
        String rule =
                "[{'apiGroups':['*'],'apiVersions':['*'],'operations':['*'],'resources':['*'],"
                        + "'resourceNames':['?']}]";
        validateConfigMaps(
                "'matchConstraints':{'resourceRules':"
                        + rule.replace("?", included)
                        + ",'excludeResourceRules':"
                        + rule.replace("?", excluded)
                        + "},'validations':[{'expression':'false'}]",
                "'Warn'");

        create("configmaps", "{'metadata':{'name':'a'}}");

        assertThat(warnings).hasSize(matches ? 1 : 0);
    }

    @Test
    void variablesHaveTheTypesOfTheirExpressions() {
        ApiObject policy =
                create(
                        "validatingadmissionpolicies",
                        "{'metadata':{'name':'p'},'spec':{"
                                + CONFIG_MAPS
                                + ",'variables':[{'name':'a','expression':'size(object.data)'},"
                                + "{'name':'b','expression':'variables.a > 1'}],"
                                + "'validations':[{'expression':'variables.b'}]}}");

        assertThat(policy.meta().generation()).isOne();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[3, 1, 2].sort() == [1, 2, 3] && [1, 2].sortBy(n, -n) == [2, 1]",
                "[[1], [1, 2]].flatten().distinct().reverse() == [2, 1]",
                "lists.range(4).slice(1, 3) == [1, 2]"
            })
    void expressionsHaveTheExtensionForLists(String text) throws EvaluationException {
        assertThat(
                        language.compile(text, ResultType.BOOLEAN)
                                .evaluate(new HashMap<>(), ExpressionBudget.ofRules()))
                .isEqualTo(true);
    }

    @Test
    void aRangeIsBounded() throws EvaluationException {
        var range = language.compile("lists.range(2000000000)", ResultType.ANY);

        assertThatThrownBy(() -> range.evaluate(new HashMap<>(), ExpressionBudget.ofRules()))
                .hasMessageContaining("cost limit");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "validatingadmissionpolicies|'validations':[{'expression':'object.x <=== 3 ('}]"
                        + "|spec.validations[0].expression",
                "validatingadmissionpolicies|'validations':[{'expression':'object.immutable'}]"
                        + "|spec.validations[0].expression",
                "validatingadmissionpolicies|'validations':[{'expression':'params.x == 1'}]"
                        + "|spec.validations[0].expression",
                "validatingadmissionpolicies|'validations':[{'expression':'variables.b'}]"
                        + ",'variables':[{'name':'a','expression':'true'}]"
                        + "|spec.validations[0].expression",
                "validatingadmissionpolicies|'validations':[{'expression':'1 + 1'}]"
                        + "|spec.validations[0].expression",
                "validatingadmissionpolicies|'validations':[{'expression':'nobody.x == 1'}]"
                        + "|spec.validations[0].expression",
                "validatingadmissionpolicies|'validations':[{'expression':'true',"
                        + "'messageExpression':'authorizer.requestResource.check(request.name)"
                        + ".reason()'}]|spec.validations[0].messageExpression",
                "validatingadmissionpolicies|'auditAnnotations':[{'key':'k','valueExpression':'1'}]"
                        + "|spec.auditAnnotations[0].valueExpression",
                "mutatingadmissionpolicies|'reinvocationPolicy':'Never','mutations':[{"
                        + "'patchType':'JSONPatch','jsonPatch':{'expression':'\\\"a\\\"'}}]"
                        + "|spec.mutations[0].jsonPatch.expression"
            })
    void expressionsThatDoNotCompileAreRefused(String plural, String spec, String field) {
        String object = "{'metadata':{'name':'p'},'spec':{" + CONFIG_MAPS + "," + spec + "}}";

        assertThatThrownBy(() -> create(plural, object))
                .hasMessageContaining(field + ": Invalid value");
    }

    /// Adds the policy `p` with the binding `b`, whose parameters are in the ConfigMap `limits`.
    private void validateConfigMaps(String spec, String actions) {
        validating.policies().put("p", tree("{'spec':{" + CONFIG_MAPS + "," + spec + "}}"));
        validating
                .bindings()
                .put(
                        "b",
                        tree(
                                "{'spec':{'policyName':'p','validationActions':["
                                        + actions
                                        + "],'paramRef':{'name':'limits',"
                                        + "'parameterNotFoundAction':'Deny'}}}"));
    }

    private void bindMutation(String rule, String mutation) {
        mutating.policies()
                .put(
                        "m",
                        tree(
                                "{'spec':{'matchConstraints':{'resourceRules':["
                                        + rule
                                        + "]},'mutations':["
                                        + mutation
                                        + "]}}"));
        mutating.bindings().put("b", tree("{'spec':{'policyName':'m'}}"));
    }
}
