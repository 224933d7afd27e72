package io.leme.gateway.admission.policy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionExpressions.EvaluationException;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.PermissionCheck;
import io.leme.gateway.admission.ServedTypes.ServedType;
import io.leme.gateway.admission.match.MatchConditions;
import io.leme.gateway.admission.match.RequestSelector;
import io.leme.gateway.admission.match.RequestVariables;
import io.leme.gateway.admission.policy.PolicyPlugin.BoundPolicy;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The evaluation of policies for one request.
///
/// @param misconfigured the reason with which a policy or binding that can't be used refuses it
record PolicyEvaluation(
        PolicyContext context, AdmissionRequest request, StatusReason misconfigured) {
    /// The invocations of a policy that the request causes.
    ///
    /// @param failures receives why the policy or a binding can't be used, unless it fails open
    <R> List<PolicyInvocation<R>> invocations(BoundPolicy<R> bound, List<PolicyFailure> failures) {
        AdmissionPolicy<R> policy = bound.policy();
        Optional<ServedType> type;
        try {
            type = match(policy);
        } catch (EvaluationException unusable) {
            fail(
                    policy,
                    Optional.empty(),
                    "failed to configure policy: " + unusable.getMessage(),
                    failures);
            return List.of();
        }
        if (type.isEmpty()) {
            return List.of();
        }

        List<PolicyInvocation<R>> invocations = new ArrayList<>();
        for (PolicyBinding binding : bound.bindings()) {
            try {
                for (JsonNode parameter : parameters(policy, binding)) {
                    invocations.add(new PolicyInvocation<>(policy, binding, type.get(), parameter));
                }
            } catch (EvaluationException unusable) {
                fail(
                        policy,
                        Optional.of(binding.name()),
                        "failed to configure binding: " + unusable.getMessage(),
                        failures);
            }
        }
        return invocations;
    }

    private void fail(
            AdmissionPolicy<?> policy,
            Optional<String> binding,
            String why,
            List<PolicyFailure> failures) {
        if (!policy.failsOpen()) {
            failures.add(new PolicyFailure(policy.name(), binding, why, misconfigured));
        }
    }

    /// The type in which a policy gets the objects; empty if it is not about the request.
    private Optional<ServedType> match(AdmissionPolicy<?> policy) throws EvaluationException {
        Optional<ServedType> type;
        try {
            type = policy.selector().match(request, context.types(), context.lookup());
        } catch (ApiException failure) {
            throw unusable(failure);
        }
        if (type.isPresent() && policy.parameterKind().isPresent()) {
            var _ = parameters().type(policy.parameterKind().get());
        }
        return type;
    }

    /// None if the binding is not about the request.
    private List<? extends JsonNode> parameters(AdmissionPolicy<?> policy, PolicyBinding binding)
            throws EvaluationException {
        try {
            return matches(binding)
                    ? parameters().of(policy.parameterKind(), binding, request)
                    : List.of();
        } catch (ApiException failure) {
            throw unusable(failure);
        }
    }

    private PolicyParameters parameters() {
        return new PolicyParameters(context.lookup(), context.types());
    }

    private boolean matches(PolicyBinding binding) {
        RequestSelector selector = binding.selector();
        return binding.selectsTypes()
                ? selector.match(request, context.types(), context.lookup()).isPresent()
                : selector.matchesLabels(request, context.types(), context.lookup());
    }

    /// Leaves a missing namespace or a failed conversion to the failure policy. Other errors, such
    /// as that of a cache that is being filled, refuse the request, because they say nothing about
    /// the policy.
    private static EvaluationException unusable(ApiException failure) {
        failure.throwUnless(StatusReason.NOT_FOUND, StatusReason.INTERNAL_ERROR);
        return new EvaluationException(failure.status().message());
    }

    /// The variables of match conditions, for the present state of the object.
    ///
    /// @param failures receives why the objects can't be converted, unless the policy fails open
    /// @return empty in that case
    Optional<Map<String, Object>> variables(
            PolicyInvocation<?> invocation, List<PolicyFailure> failures) {
        try {
            Map<String, Object> variables =
                    RequestVariables.of(request, invocation.type(), context.types())
                            .forExpressions();
            variables.put("params", invocation.parameter());
            variables.put(
                    "authorizer",
                    new PermissionCheck.OfUser(context.permissions(), request.requester()));
            return Optional.of(variables);
        } catch (ApiException failure) {
            fail(
                    invocation.policy(),
                    Optional.of(invocation.binding().name()),
                    "failed to configure binding: failed to convert object version: "
                            + unusable(failure).getMessage(),
                    failures);
            return Optional.empty();
        }
    }

    /// Whether the match conditions of a policy let it see the request.
    ///
    /// @throws EvaluationException if none is false, and one can't be evaluated
    static boolean meetsConditions(AdmissionPolicy<?> policy, Map<String, Object> variables)
            throws EvaluationException {
        return switch (policy.conditions().evaluate(variables)) {
            case MatchConditions.Result.Matches _ -> true;
            case MatchConditions.Result.Excludes _ -> false;
            case MatchConditions.Result.Failed(String why) -> throw new EvaluationException(why);
        };
    }

    /// The input of the other expressions of a policy.
    ///
    /// @param variables of its match conditions; not changed
    PolicyInput input(AdmissionPolicy<?> policy, Map<String, Object> variables) {
        Map<String, Object> all = new HashMap<>(variables);
        if (!request.namespace().isEmpty()) {
            all.put("namespaceObject", shown(RequestSelector.namespace(request, context.lookup())));
        }
        return new PolicyInput(all, policy.variables());
    }

    /// A shallow copy without the metadata that the type of `namespaceObject` does not declare.
    private static ObjectNode shown(ObjectNode namespace) {
        ObjectNode shown = namespace.objectNode().setAll(namespace);
        ObjectNode metadata = shown.putObject("metadata");
        namespace.path("metadata").forEachEntry(metadata::set);
        metadata.remove(List.of("managedFields", "ownerReferences"));
        return shown;
    }
}
