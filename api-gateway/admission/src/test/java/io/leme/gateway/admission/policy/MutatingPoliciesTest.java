package io.leme.gateway.admission.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.ApiObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The order of the mutations of a policy, and what follows from their failures.
class MutatingPoliciesTest extends PolicyFixture {
    private static final String IGNORE = "'failurePolicy':'Ignore',";
    private static final String BROKEN = add("/data/x", "object.none");
    private static final String APPEND = add("/data/k", "object.data.k + `+`");

    @Test
    void matchConditionsAreEvaluatedOnceForAllMutations() {
        mutate(
                "configmaps",
                "'matchConditions':[{'expression':'object.data.k == `v`'}],",
                APPEND,
                APPEND);

        assertThat(value()).isEqualTo("v++");
    }

    @Test
    void aFailedTestSkipsOnlyItsOwnPatch() {
        mutate(
                "configmaps",
                "",
                "JSONPatch{op: `test`, path: `/data/k`, value: `w`}, " + APPEND,
                APPEND);

        assertThat(value()).isEqualTo("v+");
    }

    @Test
    void theNextMutationRunsAfterOneThatHasFailedOpen() {
        mutate("configmaps", IGNORE, BROKEN, APPEND);
        assertThat(value()).isEqualTo("v+");

        mutate("configmaps", "", BROKEN, APPEND);
        assertThat(outcome(this::value))
                .startsWith("403 policy 'm' with binding 'b' denied request: expression");
    }

    @Test
    void aPolicyThatWantsASecondRoundSeesItsOwnChange() {
        mutate("configmaps", "'reinvocationPolicy':'IfNeeded',", APPEND);

        assertThat(value()).isEqualTo("v++");
    }

    @Test
    void aResultThatIsNoObjectOfTheKindIsRefusedAlsoWhereErrorsAreIgnored() {
        mutate("configmaps", IGNORE, add("/unknown", "1"));
        assertThat(outcome(this::value)).startsWith("500").contains("unknown field");

        mutate("configmaps", IGNORE, add("/data", "1"));
        assertThat(outcome(this::value)).startsWith("500").contains("cannot unmarshal");
    }

    @Test
    void anUnknownKindOfParametersIsAnErrorOfThePolicy() {
        mutate("configmaps", "'paramKind':{'apiVersion':'a.b/v1','kind':'C'},", APPEND);

        assertThat(outcome(this::value))
                .startsWith("403 policy \"m\" denied request: failed to configure policy");
    }

    @Test
    void aPolicyThatHasNotMatchedIsNotCalledInTheSecondRound() {
        String again = "'reinvocationPolicy':'IfNeeded',";
        mutate(
                "configmaps",
                again + "'matchConditions':[{'expression':'object.data.k != `v`'}],",
                APPEND);
        String later =
                "{'spec':{'matchConstraints':{'resourceRules':[{'apiGroups':[''],"
                        + "'apiVersions':['v1'],"
                        + "'operations':['CREATE'],'resources':['configmaps']}]},'mutations':"
                        + "[{'patchType':'JSONPatch','jsonPatch':{'expression':'["
                        + add("/data/k", "`w`")
                        + "]'}}]}}";
        mutating.policies().put("z", json(later));
        mutating.bindings().put("z", json("{'spec':{'policyName':'z'}}"));

        assertThat(value()).isEqualTo("w");
    }

    @Test
    void unpaddedBase64ThatIsStoredAlreadyDoesNotStopAMutation() {
        String unpadded = "{'metadata':{'name':'a'},'binaryData':{'b':'YQ'},'data':{'k':'v'}}";
        ApiObject stored = create("configmaps", unpadded);

        mutate("configmaps", "", APPEND);
        assertThat(rewrite(stored).tree().at("/data/k").asText()).isEqualTo("v+");

        mutate("configmaps", "", add("/binaryData/b", "`Yg`"));
        assertThat(outcome(() -> rewrite(stored))).startsWith("500").contains("illegal base64");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    JSONPatch{op: `replace`, path: `/data/n`, value: `w`}      | {k:v,n:w}
                    JSONPatch{op: `copy`, from: `/data/k`, path: `/data/n`}    | {k:v,n:v}
                    JSONPatch{op: `move`, from: `/data/k`, path: `/data/n`}    | {n:v}
                    JSONPatch{op: `add`, path: `/data`, value: {`n`: `w`}}     | {n:w}
                    JSONPatch{op: `add`, path: `/data`, value: Object.x{n: `w`}} | {n:w}
                    ''                                                         | {k:v}
                    """)
    void operationsChangeAMap(String operations, String data) {
        mutate("configmaps", "", operations);

        assertThat(made().at("/data").toString().replace("\"", "")).isEqualTo(data);
    }

    @Test
    void partsOfObjectsAndOperationsAreValues() {
        String facts =
                String.join(
                        " && ",
                        "Object{a: 1}.a == 1 && has(Object{a: 1}.a) && !has(Object{}.a)",
                        "Object{a: 1} == Object{a: 1} && Object{a: 1} != Object{a: 2}",
                        "JSONPatch{from: `f`}.from == `f` && !has(JSONPatch{}.value)",
                        "JSONPatch{value: 1} != JSONPatch{value: `1`}",
                        "jsonpatch.escapeKey(`a/b~`) == `a~1b~0`",
                        "namespaceObject.metadata.name == request.namespace",
                        "authorizer.group(``).resource(`pods`).check(`get`).allowed()");
        bootstrap();
        mutate("configmaps", "", add("/data/k", "string(" + facts + ")"));

        assertThat(value()).isEqualTo("true");
    }

    @Test
    void aConfigurationGetsTheKindOfTheObject() {
        configure("configmaps", "", "Object{kind: `Pod`, apiVersion: `v9`, data: {`k`: `w`}}");

        assertThat(value()).isEqualTo("w");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    object.metadata.name | unsupported return type from ApplyConfiguration
                    Object.data{}        | must evaluate to Object but got Object.data
                    Object{dada: 1}      | unknown field
                    """)
    void theFailurePolicyDecidesAboutAWrongConfiguration(String expression, String why) {
        configure("configmaps", "", expression);
        assertThat(outcome(this::value)).startsWith("403").contains(why);

        configure("configmaps", IGNORE, expression);
        assertThat(value()).isEqualTo("v");
    }

    @Test
    void aConfigurationReplacesOnlyTheDuplicatesThatItNames() {
        String pod =
                "{'metadata':{'name':'a'},'spec':{'containers':[{'name':'c','image':'i','env':["
                        + "{'name':'A','value':'1'},{'name':'A','value':'2'},"
                        + "{'name':'B','value':'3'},{'name':'B','value':'4'}]}]}}";
        configure(
                "pods",
                "",
                "Object{spec: Object.spec{containers: [Object.spec.containers{name: `c`,"
                        + " env: [Object.spec.containers.env{name: `A`, value: `5`}]}]}}");

        assertThat(create("pods", pod, DRY_RUN).tree().findValuesAsText("value"))
                .containsExactly("5", "3", "4");
    }

    @Test
    void aBindingFollowsTheNameOfItsPolicy() {
        mutate("configmaps", "", APPEND);
        mutating.bindings().put("b", json("{'spec':{'policyName':'other'}}"));
        assertThat(value()).isEqualTo("v");

        mutating.bindings().put("b", json("{'spec':{'policyName':'m'}}"));
        assertThat(value()).isEqualTo("v+");

        mutating.policies().remove("m");
        assertThat(value()).isEqualTo("v");
    }

    private String value() {
        return made().at("/data/k").asText();
    }

    private ApiObject rewrite(ApiObject stored) {
        return find("configmaps").update(anna, stored.name(), "", stored.copy(), DRY_RUN).object();
    }

    private ObjectNode made() {
        return create("configmaps", "{'metadata':{'name':'a'},'data':{'k':'v'}}", DRY_RUN).tree();
    }
}
