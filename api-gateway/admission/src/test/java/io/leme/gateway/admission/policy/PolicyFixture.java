package io.leme.gateway.admission.policy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionFixture;
import io.leme.gateway.admission.OnlyPods;
import io.leme.gateway.cel.RequestExpressions;
import io.leme.machinery.meta.status.ApiException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;

/// The resource engine with both kinds of policies. In expressions, a backtick is a quote.
abstract class PolicyFixture extends AdmissionFixture {
    final PolicyContext context =
            new PolicyContext(lookup, types, new RequestExpressions(() -> 0), new OnlyPods());
    final ValidatingPolicies validating = new ValidatingPolicies(context);
    final MutatingPolicies mutating = new MutatingPolicies(context);

    @BeforeEach
    void usePolicies() {
        use(mutating, validating);
    }

    /// @param spec all of it but the rules
    /// @param binding its `spec` without the name of the policy
    void validate(String resource, String spec, String binding) {
        validating.policies().put("p", json("{'spec':{" + match(resource) + "," + spec + "}}"));
        validating.bindings().put("b", json("{'spec':{'policyName':'p'," + binding + "}}"));
    }

    /// @param more further fields of the `spec`, each followed by a comma
    /// @param patches for each mutation, its `JSONPatch` values
    void mutate(String resource, String more, String... patches) {
        String mutations =
                Stream.of(patches)
                        .map(
                                "{'patchType':'JSONPatch','jsonPatch':{'expression':'[%s]'}}"
                                        ::formatted)
                        .collect(Collectors.joining(","));
        bindMutations(resource, more, mutations);
    }

    /// Like [#mutate], with an apply configuration.
    void configure(String resource, String more, String expression) {
        bindMutations(
                resource,
                more,
                "{'patchType':'ApplyConfiguration','applyConfiguration':{'expression':'%s'}}"
                        .formatted(expression));
    }

    private void bindMutations(String resource, String more, String mutations) {
        mutating.policies()
                .put(
                        "m",
                        json(
                                "{'spec':{%s,%s'mutations':[%s]}}"
                                        .formatted(match(resource), more, mutations)));
        mutating.bindings().put("b", json("{'spec':{'policyName':'m'}}"));
    }

    static String add(String path, String value) {
        return "JSONPatch{op: `add`, path: `%s`, value: %s}".formatted(path, value);
    }

    static String match(String resource) {
        return "'matchConstraints':{'resourceRules':[{'apiGroups':['*'],'apiVersions':['*'],"
                + "'operations':['*'],'resources':['%s']}]}".formatted(resource);
    }

    static ObjectNode json(String text) {
        return tree(text.replace("`", "\\\""));
    }

    /// `ok`, or the code and the message of the refusal.
    static String outcome(Runnable request) {
        try {
            request.run();
            return "ok";
        } catch (ApiException refusal) {
            return refusal.status().code() + " " + refusal.status().message();
        }
    }
}
