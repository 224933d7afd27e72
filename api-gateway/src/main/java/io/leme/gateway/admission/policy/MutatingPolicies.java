package io.leme.gateway.admission.policy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionExpressions.EvaluationException;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.MutationRounds;
import io.leme.gateway.admission.Reinvocations;
import io.leme.gateway.admission.RuleSink;
import io.leme.gateway.admission.ServedTypes.ServedType;
import io.leme.gateway.admission.policy.PolicyIndex.BoundPolicy;
import io.leme.gateway.admission.policy.PolicyMutation.Mutations;
import io.leme.gateway.meta.status.ApiException;
import io.leme.gateway.meta.status.ApiStatus;
import io.leme.gateway.meta.status.StatusCause;
import io.leme.gateway.meta.status.StatusDetails;
import io.leme.gateway.meta.status.StatusReason;
import java.util.List;
import java.util.Optional;

/// Changes objects by the `MutatingAdmissionPolicy` objects: the plugin of the same name of
/// kube-apiserver.
public final class MutatingPolicies implements AdmissionPlugin {
    private final PolicyContext context;
    private final PolicyParameters parameters;
    private final PolicyIndex<Mutations> index;

    public MutatingPolicies(PolicyContext context) {
        this.context = context;
        this.parameters = new PolicyParameters(context.lookup(), context.types());
        this.index =
                new PolicyIndex<>((name, object) ->
                        AdmissionPolicy.of(name, object, context.language(), PolicyMutation::all));
    }

    /// Receives the `MutatingAdmissionPolicy` objects.
    public RuleSink policies() {
        return index.policies();
    }

    /// Receives the bindings of the policies.
    public RuleSink bindings() {
        return index.bindings();
    }

    @Override
    public boolean handlesConnect() {
        return true;
    }

    @Override
    public void mutate(AdmissionRequest request, MutationRounds rounds) {
        ObjectNode object = request.object();
        List<BoundPolicy<Mutations>> policies = index.of(request);
        if (policies.isEmpty() || object == null) {
            return;
        }
        PolicyEvaluation evaluation = new PolicyEvaluation(context, request);
        Reinvocations<String> reinvocations = rounds.reinvocations(this);
        reinvocations.begin(rounds, object);
        for (BoundPolicy<Mutations> each : policies) {
            AdmissionPolicy<Mutations> policy = each.policy();
            if (reinvocations.skips(rounds, policy.name())) {
                continue;
            }
            Optional<ServedType> type = evaluation.match(policy);
            if (type.isPresent()) {
                boolean changed = false;
                for (PolicyBinding binding : each.bindings()) {
                    changed |=
                            evaluation.matches(binding)
                                    && apply(evaluation, policy, binding, type.get(), object);
                }
                reinvocations.called(rounds, policy.name(), changed, policy.rules().reinvoked());
            }
        }
        reinvocations.end(object);
    }

    /// Returns whether the object has changed.
    private boolean apply(
            PolicyEvaluation evaluation,
            AdmissionPolicy<Mutations> policy,
            PolicyBinding binding,
            ServedType type,
            ObjectNode object) {
        AdmissionRequest request = evaluation.request();
        boolean changed = false;
        try {
            for (JsonNode parameter : parameters.of(policy.parameterKind(), binding, request)) {
                for (PolicyMutation mutation : policy.rules().all()) {
                    changed |= apply(evaluation, policy, type, parameter, mutation, object);
                }
            }
        } catch (EvaluationException failure) {
            if (!policy.failsOpen()) {
                throw denied(request, policy.name(), binding.name(), failure);
            }
        }
        return changed;
    }

    private static ApiException denied(
            AdmissionRequest request, String policy, String binding, EvaluationException failure) {
        String text =
                "policy '%s' with binding '%s' denied request: %s"
                        .formatted(policy, binding, failure.getMessage());
        StatusDetails details =
                StatusDetails.of(request.resource().groupResource(), request.name())
                        .withCauses(List.of(new StatusCause("", text, "")));
        return new ApiException(
                new ApiStatus(
                        false,
                        StatusReason.FORBIDDEN.code(),
                        StatusReason.INVALID.text(),
                        text,
                        details,
                        ""));
    }

    /// Each mutation sees the changes of those before it.
    private boolean apply(
            PolicyEvaluation evaluation,
            AdmissionPolicy<Mutations> policy,
            ServedType type,
            JsonNode parameter,
            PolicyMutation mutation,
            ObjectNode object)
            throws EvaluationException {
        Optional<PolicyInput> input = evaluation.input(policy, type, parameter);
        if (input.isEmpty()) {
            return false;
        }
        ObjectNode before = context.types().convert(object, type);
        ObjectNode after = mutation.apply(before, input.get(), context.types());
        if (after.equals(before)) {
            return false;
        }
        try {
            context.types().replace(evaluation.request(), object, after);
            return true;
        } catch (ApiException invalid) {
            throw new EvaluationException("error applying patch: " + invalid.status().message());
        }
    }
}
