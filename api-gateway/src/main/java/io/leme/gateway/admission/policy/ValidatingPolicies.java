package io.leme.gateway.admission.policy;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.admission.AdmissionExpressions.EvaluationException;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.RuleSink;
import io.leme.gateway.admission.ServedTypes.ServedType;
import io.leme.gateway.admission.policy.PolicyIndex.BoundPolicy;
import io.leme.gateway.admission.policy.PolicyValidation.Violation;
import io.leme.gateway.meta.status.ApiErrors;
import io.leme.gateway.meta.status.ApiException;
import io.leme.gateway.meta.status.ApiStatus;
import io.leme.gateway.meta.status.StatusCause;
import io.leme.gateway.meta.status.StatusReason;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Validates requests by the `ValidatingAdmissionPolicy` objects: the plugin of the same name of
/// kube-apiserver.
public final class ValidatingPolicies implements AdmissionPlugin {
    private static final Logger LOG = LoggerFactory.getLogger(ValidatingPolicies.class);
    private static final String POLICY = "ValidatingAdmissionPolicy '";

    private final PolicyContext context;
    private final PolicyParameters parameters;
    private final PolicyIndex<List<PolicyValidation>> index;

    public ValidatingPolicies(PolicyContext context) {
        this.context = context;
        this.parameters = new PolicyParameters(context.lookup(), context.types());
        this.index =
                new PolicyIndex<>((name, object) ->
                        AdmissionPolicy.of(
                                name, object, context.language(), PolicyValidation::all));
    }

    /// Receives the `ValidatingAdmissionPolicy` objects.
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
    public void validate(AdmissionRequest request) {
        List<BoundPolicy<List<PolicyValidation>>> policies = index.of(request);
        if (policies.isEmpty()) {
            return;
        }
        PolicyEvaluation evaluation = new PolicyEvaluation(context, request);
        List<Denial> denials = new ArrayList<>();
        for (BoundPolicy<List<PolicyValidation>> each : policies) {
            evaluation
                    .match(each.policy())
                    .ifPresent(type -> check(evaluation, each, type, denials));
        }
        if (!denials.isEmpty()) {
            throw denials.getFirst().error(request);
        }
    }

    /// A violation that is denied.
    ///
    /// @param rule the policy and its binding
    private record Denial(String rule, Violation violation) {
        ApiException error(AdmissionRequest request) {
            String text = rule + " denied request: " + violation.message();
            ApiStatus forbidden =
                    ApiErrors.forbidden(
                                    request.resource().groupResource(),
                                    request.name(),
                                    text,
                                    List.of(new StatusCause("", text, "")))
                            .status();
            StatusReason reason =
                    Arrays.stream(StatusReason.values())
                            .filter(each -> each.text().equals(violation.reason()))
                            .findFirst()
                            .orElse(StatusReason.INVALID);
            return new ApiException(
                    ApiStatus.failure(reason, forbidden.message(), forbidden.details()));
        }
    }

    private void check(
            PolicyEvaluation evaluation,
            BoundPolicy<List<PolicyValidation>> bound,
            ServedType type,
            List<Denial> denials) {
        AdmissionPolicy<List<PolicyValidation>> policy = bound.policy();
        Optional<String> unknown = parameters.problem(policy.parameterKind());
        if (unknown.isPresent()) {
            deny(
                    policy,
                    POLICY + policy.name() + "'",
                    "failed to configure policy: " + unknown.get(),
                    denials);
            return;
        }
        for (PolicyBinding binding : bound.bindings()) {
            if (evaluation.matches(binding)) {
                check(evaluation, policy, binding, type, denials);
            }
        }
    }

    private void check(
            PolicyEvaluation evaluation,
            AdmissionPolicy<List<PolicyValidation>> policy,
            PolicyBinding binding,
            ServedType type,
            List<Denial> denials) {
        List<? extends JsonNode> found;
        try {
            found = parameters.of(policy.parameterKind(), binding, evaluation.request());
        } catch (EvaluationException unusable) {
            deny(
                    policy,
                    rule(policy, binding),
                    "failed to configure binding: " + unusable.getMessage(),
                    denials);
            return;
        }
        for (JsonNode parameter : found) {
            try {
                evaluation
                        .input(policy, type, parameter)
                        .ifPresent(input -> check(evaluation, policy, binding, input, denials));
            } catch (EvaluationException failure) {
                String why = String.valueOf(failure.getMessage());
                deny(policy, rule(policy, binding), why, denials);
            }
        }
    }

    private static void check(
            PolicyEvaluation evaluation,
            AdmissionPolicy<List<PolicyValidation>> policy,
            PolicyBinding binding,
            PolicyInput input,
            List<Denial> denials) {
        for (PolicyValidation each : policy.rules()) {
            each.check(input, policy.failsOpen())
                    .ifPresent(violation -> act(evaluation, policy, binding, violation, denials));
        }
    }

    private static void deny(
            AdmissionPolicy<?> policy, String rule, String why, List<Denial> denials) {
        if (!policy.failsOpen()) {
            denials.add(new Denial(rule, new Violation(why, "Invalid")));
        }
    }

    private static String rule(AdmissionPolicy<?> policy, PolicyBinding binding) {
        return POLICY + policy.name() + "' with binding '" + binding.name() + "'";
    }

    /// Does what the binding wants for a violation.
    private static void act(
            PolicyEvaluation evaluation,
            AdmissionPolicy<?> policy,
            PolicyBinding binding,
            Violation violation,
            List<Denial> denials) {
        for (String action : binding.actions()) {
            switch (action) {
                case "Deny" -> denials.add(new Denial(rule(policy, binding), violation));
                case "Warn" ->
                        evaluation
                                .request()
                                .warnings()
                                .accept(
                                        "Validation failed for "
                                                + rule(policy, binding)
                                                + ": "
                                                + violation.message());
                default ->
                        LOG.debug(
                                "Policy {} with binding {}: {}",
                                policy.name(),
                                binding.name(),
                                violation.message());
            }
        }
    }
}
