package io.leme.gateway.admission.certificate;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.RequesterPermissions;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.GoText;

/// Lets a pod certificate be issued, denied or failed only by users with the verb `sign` for its
/// signer. In kube-apiserver this is part of validation, so it can't be switched off, and a refusal
/// is Invalid.
public record PodCertificateSigning(RequesterPermissions permissions) implements AdmissionPlugin {
    private static final GroupResource REQUESTS =
            new GroupResource("certificates.k8s.io", "podcertificaterequests");

    @Override
    public void validate(AdmissionRequest request) {
        ObjectNode before = request.oldObject();
        ObjectNode after = request.object();
        if (before == null
                || after == null
                || !request.resource().groupResource().equals(REQUESTS)
                || before.path("status").equals(after.path("status"))) {
            return;
        }
        String signer = before.at("/spec/signerName").asText("");
        User user = request.requester();
        if (!SignerPermissions.allows(permissions, user, "sign", signer)) {
            throw request.invalid(
                    "spec.signerName",
                    "User %s is not permitted to \"sign\" for signer %s"
                            .formatted(GoText.quoted(user.name()), GoText.quoted(signer)));
        }
    }
}
