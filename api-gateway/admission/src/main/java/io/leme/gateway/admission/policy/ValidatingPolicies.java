package io.leme.gateway.admission.policy;

import io.leme.gateway.admission.AdmissionExpressions.EvaluationException;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.ValidationAction;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.ApiStatus;
import io.leme.machinery.meta.status.StatusCause;
import io.leme.machinery.meta.status.StatusReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Validates requests by the `ValidatingAdmissionPolicy` objects: the plugin of the same name of
/// kube-apiserver.
///
/// The actions of a binding decide about violations, and about errors of match conditions and
/// validations. Errors of parameters and of audit annotations deny whatever the actions are. The
/// failure policy `Ignore` drops all errors.
public final class ValidatingPolicies extends PolicyPlugin<ValidatingRules> {

    public ValidatingPolicies(PolicyContext context) {
        super(context, ValidatingRules::of);
    }

    @Override
    public void validate(AdmissionRequest request) {
        List<BoundPolicy<ValidatingRules>> policies = policiesFor(request);
        if (policies.isEmpty()) {
            return;
        }
        var evaluation = new PolicyEvaluation(context, request, StatusReason.INVALID);
        List<PolicyFailure> denials = new ArrayList<>();
        var audit = new PolicyAudit();
        for (BoundPolicy<ValidatingRules> policy : policies) {
            for (PolicyInvocation<ValidatingRules> each : evaluation.invocations(policy, denials)) {
                for (PolicyFailure violation : check(evaluation, each, denials, audit)) {
                    act(request, each.binding(), violation, denials, audit);
                }
            }
        }
        audit.publish();
        if (!denials.isEmpty()) {
            throw denied(request, denials.getFirst());
        }
    }

    /// Returns the failures about which the actions of the binding decide.
    ///
    /// @param denials receives the others
    private static List<PolicyFailure> check(
            PolicyEvaluation evaluation,
            PolicyInvocation<ValidatingRules> invocation,
            List<PolicyFailure> denials,
            PolicyAudit audit) {
        AdmissionPolicy<ValidatingRules> policy = invocation.policy();
        Optional<Map<String, Object>> variables = evaluation.variables(invocation, denials);
        try {
            if (variables.isEmpty() || !PolicyEvaluation.meetsConditions(policy, variables.get())) {
                return List.of();
            }
            List<PolicyFailure> violations =
                    violations(invocation, evaluation.input(policy, variables.get()));
            if (!policy.rules().annotations().isEmpty()) {
                List<PolicyFailure> errors =
                        annotate(invocation, evaluation.input(policy, variables.get()), audit);
                // A violation explains a denial better than an annotation that has failed.
                if (violations.isEmpty()
                        || !invocation.binding().actions().contains(ValidationAction.DENY)) {
                    denials.addAll(errors);
                }
            }
            return violations;
        } catch (EvaluationException failure) {
            return error(invocation, failure);
        }
    }

    private static List<PolicyFailure> violations(
            PolicyInvocation<ValidatingRules> invocation, PolicyInput input)
            throws EvaluationException {
        List<PolicyFailure> violations = new ArrayList<>();
        List<PolicyValidation> validations = invocation.policy().rules().validations();
        for (int i = 0; i < validations.size(); i++) {
            int index = i;
            PolicyValidation each = validations.get(index);
            try {
                each.check(input)
                        .ifPresent(why ->
                                violations.add(
                                        invocation
                                                .failure(why, each.reason())
                                                .ofValidation(index)));
            } catch (EvaluationException failure) {
                error(invocation, failure).forEach(why -> violations.add(why.ofValidation(index)));
            }
            input.requireWithinBudget();
        }
        return violations;
    }

    /// Evaluates the audit annotations, and returns their errors.
    private static List<PolicyFailure> annotate(
            PolicyInvocation<ValidatingRules> invocation, PolicyInput input, PolicyAudit audit)
            throws EvaluationException {
        List<PolicyFailure> errors = new ArrayList<>();
        for (ValidatingRules.AuditAnnotation each : invocation.policy().rules().annotations()) {
            try {
                String value = String.valueOf(input.evaluate(each.value(), each.text())).strip();
                audit.addValue(invocation.policy().name(), each.key(), value);
            } catch (EvaluationException failure) {
                errors.addAll(error(invocation, failure));
            }
            input.requireWithinBudget();
        }
        return errors;
    }

    /// Nothing if the policy fails open.
    private static List<PolicyFailure> error(
            PolicyInvocation<?> invocation, EvaluationException failure) {
        return invocation.policy().failsOpen()
                ? List.of()
                : List.of(
                        invocation.failure(
                                String.valueOf(failure.getMessage()), StatusReason.INVALID));
    }

    /// Does what the binding wants for a violation.
    private static void act(
            AdmissionRequest request,
            PolicyBinding binding,
            PolicyFailure violation,
            List<PolicyFailure> denials,
            PolicyAudit audit) {
        String text = "Validation failed for " + rule(violation) + ": " + violation.message();
        for (ValidationAction action : binding.actions()) {
            switch (action) {
                case DENY -> denials.add(violation);
                case WARN -> request.warnings().accept(text);
                case AUDIT -> audit.addFailure(binding, violation);
            }
        }
    }

    private static String rule(PolicyFailure failure) {
        return "ValidatingAdmissionPolicy '%s'".formatted(failure.policy())
                + failure.binding().map(" with binding '%s'"::formatted).orElse("");
    }

    private static ApiException denied(AdmissionRequest request, PolicyFailure denial) {
        String text = rule(denial) + " denied request: " + denial.message();
        ApiStatus forbidden =
                ApiErrors.forbidden(
                                request.resource().groupResource(),
                                request.name(),
                                text,
                                List.of(new StatusCause("", text, "")))
                        .status();
        return new ApiException(
                ApiStatus.failure(denial.reason(), forbidden.message(), forbidden.details()));
    }
}
