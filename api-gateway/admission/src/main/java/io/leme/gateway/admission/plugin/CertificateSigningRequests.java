package io.leme.gateway.admission.plugin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.User;

/// Sets the requester in certificate signing requests, because signers rely on it; the values in
/// the request are ignored. The `spec` never changes after creation.
public final class CertificateSigningRequests implements AdmissionPlugin {
    private static final GroupResource REQUESTS =
            new GroupResource("certificates.k8s.io", "certificatesigningrequests");
    private static final String SPEC = "spec";

    @Override
    public void mutate(AdmissionRequest request) {
        ObjectNode object = request.object();
        if (object == null || !request.resource().groupResource().equals(REQUESTS)) {
            return;
        }
        switch (request.operation()) {
            case CREATE -> setRequester(object.withObjectProperty(SPEC), request.requester());
            case UPDATE -> {
                if (request.oldObject() != null) {
                    object.set(SPEC, request.oldObject().path(SPEC).deepCopy());
                }
            }
            case DELETE, CONNECT -> {
                // These have no `spec`.
            }
        }
    }

    private static void setRequester(ObjectNode spec, User requester) {
        spec.remove("extra");
        spec.remove("uid");
        requester.writeTo(spec);
    }
}
