package io.leme.gateway.admission.policy;

import io.leme.machinery.meta.status.StatusReason;
import java.util.Optional;

/// A violation or an error of a policy.
///
/// @param binding empty if the policy can't be used with any binding
/// @param reason of the `Status` that refuses the request
/// @param expressionIndex of the validation that has failed, or else 0
record PolicyFailure(
        String policy,
        Optional<String> binding,
        String message,
        StatusReason reason,
        int expressionIndex) {
    PolicyFailure(String policy, Optional<String> binding, String message, StatusReason reason) {
        this(policy, binding, message, reason, 0);
    }

    PolicyFailure ofValidation(int index) {
        return new PolicyFailure(policy, binding, message, reason, index);
    }
}
