package io.leme.gateway.admission.policy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionExpressions;
import io.leme.gateway.admission.AdmissionExpressions.Expression;
import io.leme.gateway.admission.AdmissionExpressions.ResultType;
import io.leme.gateway.admission.FailurePolicy;
import io.leme.gateway.admission.match.MatchConditions;
import io.leme.gateway.admission.match.RequestSelector;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.GroupVersionKind;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// The common parts of validating and mutating policies.
///
/// @param selector the requests that it is about
/// @param failsOpen whether requests pass if an expression fails
/// @param parameterKind kind of its parameters, if it has any
/// @param variables expressions by the names under which others use their results, in their order
/// @param rules the validations or mutations
record AdmissionPolicy<R>(
        String name,
        RequestSelector selector,
        MatchConditions conditions,
        boolean failsOpen,
        Optional<GroupVersionKind> parameterKind,
        Map<String, Expression> variables,
        R rules) {
    /// Compiles the rules of a policy.
    @FunctionalInterface
    interface RuleCompiler<R> {
        R compile(JsonNode spec, AdmissionExpressions language);
    }

    static <R> AdmissionPolicy<R> of(
            String name,
            ObjectNode object,
            AdmissionExpressions language,
            RuleCompiler<R> compiler) {
        JsonNode spec = object.path("spec");
        JsonNode match = spec.path("matchConstraints");
        Map<String, Expression> variables = new LinkedHashMap<>();
        for (JsonNode each : spec.path("variables")) {
            variables.put(
                    each.path("name").asText(""),
                    language.compileStored(each.path("expression").asText(""), ResultType.ANY));
        }
        return new AdmissionPolicy<>(
                name,
                RequestSelector.of(
                        match.path("resourceRules"), match.path("excludeResourceRules"), match),
                MatchConditions.compile(spec.path("matchConditions"), language),
                FailurePolicy.IGNORE.is(spec.path("failurePolicy")),
                parameterKind(spec.path("paramKind")),
                variables,
                compiler.compile(spec, language));
    }

    /// @param kind the `paramKind`
    static Optional<GroupVersionKind> parameterKind(JsonNode kind) {
        return kind.isObject()
                ? Optional.of(
                        GroupVersion.parse(kind.path("apiVersion").asText(""))
                                .kind(kind.path("kind").asText("")))
                : Optional.empty();
    }
}
