package io.leme.gateway.admission.policy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.MutationRounds;
import io.leme.gateway.admission.policy.PolicyMutation.Mutations;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.ApiStatus;
import io.leme.machinery.meta.status.StatusCause;
import io.leme.machinery.meta.status.StatusDetails;
import io.leme.machinery.meta.status.StatusReason;
import java.util.ArrayList;
import java.util.List;

/// Changes objects by the `MutatingAdmissionPolicy` objects: the plugin of the same name of
/// kube-apiserver.
public final class MutatingPolicies extends PolicyPlugin<Mutations> {
    public MutatingPolicies(PolicyContext context) {
        super(context, PolicyMutation::all);
    }

    @Override
    public void mutate(AdmissionRequest request, MutationRounds rounds) {
        ObjectNode object = request.object();
        List<BoundPolicy<Mutations>> policies = policiesFor(request);
        if (policies.isEmpty() || object == null) {
            return;
        }
        var evaluation = new PolicyEvaluation(context, request, StatusReason.FORBIDDEN);
        List<PolicyFailure> failures = new ArrayList<>();
        // As in kube-apiserver, selectors see the object before any policy has changed it.
        List<PolicyInvocation<Mutations>> invocations = new ArrayList<>();
        policies.forEach(each -> invocations.addAll(evaluation.invocations(each, failures)));
        if (!invocations.isEmpty()) {
            new PolicyMutator(evaluation, object, failures)
                    .run(invocations, rounds, rounds.reinvocations(this));
        }
        if (!failures.isEmpty()) {
            throw denied(request, failures);
        }
    }

    private static ApiException denied(AdmissionRequest request, List<PolicyFailure> failures) {
        List<StatusCause> causes =
                failures.stream().map(each -> new StatusCause("", text(each), "")).toList();
        return new ApiException(
                new ApiStatus(
                        false,
                        StatusReason.FORBIDDEN.code(),
                        failures.getFirst().reason().text(),
                        text(failures.getFirst()),
                        StatusDetails.of(request.resource().groupResource(), request.name())
                                .withCauses(causes),
                        ""));
    }

    private static String text(PolicyFailure failure) {
        String rule =
                failure.binding()
                        .map(binding ->
                                "'%s' with binding '%s'".formatted(failure.policy(), binding))
                        .orElse("\"" + failure.policy() + "\"");
        return "policy " + rule + " denied request: " + failure.message();
    }
}
