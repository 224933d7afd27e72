package io.leme.gateway.kind.custom;

import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;

/// Refuses to create objects while their definition is terminating, because its objects are being
/// deleted.
final class TerminatingDefinitionAdmission implements AdmissionPlugin {
    @Override
    public void mutate(AdmissionRequest request) {
        if (request.operation() == AdmissionRequest.Operation.CREATE) {
            throw refusal(request.resource().groupResource(), request.name());
        }
    }

    static ApiException refusal(GroupResource resource, String name) {
        return ApiErrors.forbidden(
                resource,
                name,
                "create not allowed while custom resource definition is terminating");
    }
}
