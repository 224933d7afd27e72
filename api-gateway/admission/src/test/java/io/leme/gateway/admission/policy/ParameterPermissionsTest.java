package io.leme.gateway.admission.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.option.WriteOptions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The writer of policies may read pods, and nothing else.
class ParameterPermissionsTest extends PolicyFixture {
    private static final String USER = "user &{anna 7 [devs] map[]}";

    @ParameterizedTest
    @ValueSource(strings = {"validating", "mutating"})
    void parametersHaveToBeReadable(String family) {
        String policies = family + "admissionpolicies";
        create(policies, policy(family, "secret", "Secret"));
        create(policies, policy(family, "unknown", "Unknown"));
        use(new ParameterPermissions(context));

        create(policies, policy(family, "pod", "Pod"));
        assertThat(outcome(() -> create(policies, policy(family, "a", "Secret"))))
                .startsWith("422")
                .endsWith(
                        "spec.paramKind: Forbidden: "
                                + USER
                                + " must have \"get\" permission on"
                                + " all objects of the referenced paramKind"
                                + " (kind=Secret, apiVersion=v1)");
        assertThat(bind(family, "pod", "'name':'a'")).isEqualTo("ok");
        assertThat(bind(family, "secret", "'name':'a'"))
                .endsWith("\"get\" permission on the object referenced by paramRef");
        assertThat(bind(family, "secret", "'selector':{}")).contains("does not have \"list\"");
        assertThat(bind(family, "missing", "'name':'a'")).contains("unable to get policy missing");
        assertThat(bind(family, "unknown", "'name':'a'")).contains("unable to resolve paramKind");

        assertThat(change(policies, "secret", "Secret")).isEqualTo("ok");
        assertThat(change(policies, "pod", "Secret")).contains("spec.paramKind: Forbidden");
    }

    private String change(String policies, String name, String kind) {
        ObjectNode policy = find(policies).get(name("", name), "").copy();
        policy.withObject("/spec/paramKind").put("kind", kind);
        return outcome(() ->
                find(policies).update(anna, name("", name), "", policy, WriteOptions.DEFAULT));
    }

    private String bind(String family, String policy, String reference) {
        String binding =
                "{'metadata':{'name':'b'},'spec':{'policyName':'%s','paramRef':{%s,"
                                .formatted(policy, reference)
                        + "'parameterNotFoundAction':'Deny'}"
                        + (family.equals("mutating") ? "}}" : ",'validationActions':['Warn']}}");
        return outcome(() -> create(family + "admissionpolicybindings", binding, DRY_RUN));
    }

    private static String policy(String family, String name, String kind) {
        return "{'metadata':{'name':'%s'},'spec':{'paramKind':{'apiVersion':'v1','kind':'%s'},"
                        .formatted(name, kind)
                + "'matchConstraints':{'resourceRules':[{'apiGroups':[''],'apiVersions':['v1'],"
                + "'operations':['CREATE'],'resources':['pods']}]},"
                + (family.equals("mutating")
                        ? "'reinvocationPolicy':'Never','mutations':[{'patchType':'JSONPatch',"
                                + "'jsonPatch':{'expression':'[]'}}]}}"
                        : "'validations':[{'expression':'true'}]}}");
    }
}
