package io.leme.gateway.admission.node;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.pod.PodAdmission;
import io.leme.gateway.admission.pod.PodReferences;
import io.leme.machinery.view.PodView;

/// The part of the plugin `ServiceAccount` for mirror pods: they get no account, secret or token,
/// because anybody can mark a pod as a mirror, and the limits of accounts don't apply to it then.
public final class MirrorPodCredentials implements AdmissionPlugin {
    @Override
    public void mutate(AdmissionRequest request) {
        validate(request);
    }

    @Override
    public void validate(AdmissionRequest request) {
        ObjectNode pod = request.object();
        if (pod == null || !PodAdmission.isCreation(request) || !PodAdmission.isMirror(pod)) {
            return;
        }
        if (!new PodView(pod).serviceAccountName().isEmpty()) {
            throw PodAdmission.forbidden(pod, "a mirror pod may not reference service accounts");
        }
        var references = new PodReferences(pod);
        if (!references.secrets().isEmpty()) {
            throw PodAdmission.forbidden(pod, "a mirror pod may not reference secrets");
        }
        if (references.projections().anyMatch(source -> source.has("serviceAccountToken"))) {
            throw PodAdmission.forbidden(
                    pod, "a mirror pod may not use ServiceAccountToken volume projections");
        }
    }
}
