package io.leme.gateway.admission.policy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionExpressions.EvaluationException;
import io.leme.gateway.admission.MutationRounds;
import io.leme.gateway.admission.Reinvocations;
import io.leme.gateway.admission.ServedTypes;
import io.leme.gateway.admission.policy.PolicyMutation.Mutations;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Applies mutating policies to the object of a request, in one round. An expression that fails
/// leaves the object as it is, and the next mutation runs.
///
/// @param object changed in place
/// @param failures receives the errors of policies that don't fail open
record PolicyMutator(PolicyEvaluation evaluation, ObjectNode object, List<PolicyFailure> failures) {
    /// As in kube-apiserver, a mutation that has run causes a second round for all policies that
    /// want one, also for its own, and also if it has changed nothing.
    void run(
            List<PolicyInvocation<Mutations>> invocations,
            MutationRounds rounds,
            Reinvocations<PolicyInvocation.Key> reinvocations) {
        reinvocations.begin(rounds, object);
        boolean ran = false;
        for (PolicyInvocation<Mutations> each : invocations) {
            if (!reinvocations.skips(rounds, each.key()) && meetsConditions(each)) {
                for (PolicyMutation mutation : each.policy().rules().all()) {
                    ran |= apply(each, mutation);
                }
                reinvocations.called(rounds, each.key(), false, each.policy().rules().reinvoked());
            }
        }
        if (ran) {
            reinvocations.changed(rounds);
        }
        reinvocations.end(object);
    }

    /// The conditions are evaluated once, so a mutation that makes them false does not stop the
    /// next one.
    private boolean meetsConditions(PolicyInvocation<Mutations> invocation) {
        if (invocation.policy().conditions().isEmpty()) {
            return true;
        }
        Optional<Map<String, Object>> variables = evaluation.variables(invocation, failures);
        try {
            return variables.isPresent()
                    && PolicyEvaluation.meetsConditions(invocation.policy(), variables.get());
        } catch (EvaluationException failure) {
            fail(invocation, failure);
            return false;
        }
    }

    /// Returns whether the mutation has run. It sees the changes of those before it.
    private boolean apply(PolicyInvocation<Mutations> invocation, PolicyMutation mutation) {
        Optional<Map<String, Object>> variables = evaluation.variables(invocation, failures);
        if (variables.isEmpty()) {
            return false;
        }
        ServedTypes types = evaluation.context().types();
        ObjectNode before = types.convert(object, invocation.type());
        try {
            PolicyInput input = evaluation.input(invocation.policy(), variables.get());
            ObjectNode after = mutation.apply(before, input, types);
            if (!after.equals(before)) {
                replace(before, after, types);
            }
            return true;
        } catch (EvaluationException failure) {
            fail(invocation, failure);
            return false;
        }
    }

    /// A result that is no object of the kind refuses the request, whatever the failure policy is.
    private void replace(ObjectNode before, ObjectNode after, ServedTypes types) {
        try {
            types.requireKnownFields(after, before);
            types.replace(evaluation.request(), object, before, after);
        } catch (ApiException invalid) {
            invalid.throwIfBusy();
            throw ApiErrors.internal(invalid.status().message());
        }
    }

    private void fail(PolicyInvocation<Mutations> invocation, EvaluationException failure) {
        if (!invocation.policy().failsOpen()) {
            failures.add(
                    invocation.failure(String.valueOf(failure.getMessage()), StatusReason.INVALID));
        }
    }
}
