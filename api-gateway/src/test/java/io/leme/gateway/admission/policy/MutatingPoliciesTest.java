package io.leme.gateway.admission.policy;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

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

    private String value() {
        return create("configmaps", "{'metadata':{'name':'a'},'data':{'k':'v'}}", DRY_RUN)
                .tree()
                .at("/data/k")
                .asText();
    }
}
