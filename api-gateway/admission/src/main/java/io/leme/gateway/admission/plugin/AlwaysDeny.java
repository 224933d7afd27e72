package io.leme.gateway.admission.plugin;

import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;

/// Refuses all writes, for tests.
public final class AlwaysDeny implements AdmissionPlugin {
    @Override
    public boolean handlesConnect() {
        return true;
    }

    @Override
    public void mutate(AdmissionRequest request) {
        validate(request);
    }

    @Override
    public void validate(AdmissionRequest request) {
        throw request.forbidden("admission control is denying all modifications");
    }
}
