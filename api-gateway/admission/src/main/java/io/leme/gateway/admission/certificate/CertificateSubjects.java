package io.leme.gateway.admission.certificate;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.machinery.pki.CertificateRequest;
import io.leme.machinery.pki.PkiException;

/// Refuses requests for client certificates of the group `system:masters`, to which everything is
/// allowed. This is the plugin `CertificateSubjectRestriction` of kube-apiserver.
public final class CertificateSubjects implements AdmissionPlugin {
    private static final String CLIENT_SIGNER = "kubernetes.io/kube-apiserver-client";
    private static final String MASTERS = "system:masters";

    @Override
    public void validate(AdmissionRequest request) {
        ObjectNode object = request.object();
        if (object == null
                || request.operation() != AdmissionRequest.Operation.CREATE
                || !request.resource().groupResource().equals(SignerPermissions.REQUESTS)
                || !object.at("/spec/signerName").asText("").equals(CLIENT_SIGNER)) {
            return;
        }
        try {
            if (CertificateRequest.parse(object.at("/spec/request").asText(""))
                    .subject()
                    .organizations()
                    .contains(MASTERS)) {
                throw request.forbidden(
                        "use of %s signer with %s group is not allowed"
                                .formatted(CLIENT_SIGNER, MASTERS));
            }
        } catch (PkiException unreadable) {
            throw request.forbidden("failed to parse CSR: " + unreadable.getMessage());
        }
    }
}
