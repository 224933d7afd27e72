package io.leme.gateway.registry.generic;

import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiErrors;
import java.util.Optional;
import java.util.function.Function;

/// Refuses writes while an admission policy, its binding or a webhook configuration can't be read,
/// because it might forbid any of them.
///
/// Those objects themselves stay writable, as no webhook or policy applies to them. So do the
/// objects that the gateway needs to start.
///
/// @param firstReadError returns the error of an unreadable value in an API group
public record ReadableRulesAdmission(Function<String, Optional<ApiObject.ReadError>> firstReadError)
        implements AdmissionPlugin {
    private static final String GROUP = "admissionregistration.k8s.io";

    @Override
    public void mutate(AdmissionRequest request) {
        Optional<ApiObject.ReadError> error = firstReadError.apply(GROUP);
        if (error.isPresent()
                && !request.resource().group().equals(GROUP)
                && !request.requester().equals(User.GATEWAY)) {
            throw ApiErrors.internal(
                    "admission can't decide while one of its rules is unreadable: "
                            + error.get().message());
        }
    }

    @Override
    public boolean handlesConnect() {
        return true;
    }
}
