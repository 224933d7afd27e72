package io.leme.gateway.admission.policy;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.admission.ServedTypes.ServedType;
import io.leme.machinery.meta.status.StatusReason;
import java.util.Optional;

/// A policy that matches a request, with one binding and one parameter.
///
/// @param type in which it gets the objects
/// @param parameter a null node if there is none
record PolicyInvocation<R>(
        AdmissionPolicy<R> policy, PolicyBinding binding, ServedType type, JsonNode parameter) {
    /// Identifies an invocation in both rounds of a request.
    record Key(String policy, String binding, String parameterName) {}

    Key key() {
        return new Key(policy.name(), binding.name(), parameter.at("/metadata/name").asText(""));
    }

    PolicyFailure failure(String message, StatusReason reason) {
        return new PolicyFailure(policy.name(), Optional.of(binding.name()), message, reason);
    }
}
