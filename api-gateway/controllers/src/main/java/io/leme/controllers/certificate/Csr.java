package io.leme.controllers.certificate;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.TextList;
import io.leme.machinery.pki.CertificateRequest;
import io.leme.machinery.pki.PkiException;
import io.leme.machinery.view.Condition;
import java.util.List;
import java.util.Optional;

/// A CertificateSigningRequest.
record Csr(KubeObject object) {
    static final String ACCOUNT = "certificate-controller";
    static final String APPROVED = "Approved";
    static final String DENIED = "Denied";
    static final String FAILED = "Failed";

    boolean is(String condition) {
        return object.condition(condition).isTrue();
    }

    boolean isIssued() {
        return object.status().has("certificate");
    }

    /// Empty for a signer that is not built in.
    Optional<BuiltInSigner> signer() {
        return BuiltInSigner.named(object.spec().path("signerName").asText());
    }

    List<String> usages() {
        return TextList.of(object.spec().path("usages"));
    }

    /// @throws PkiException if it is not valid, which a gateway that stored it may not have checked
    CertificateRequest request() {
        var request = CertificateRequest.parse(object.spec().path("request").asText(""));
        if (request.signatureProblem().isPresent()) {
            throw new PkiException("unable to verify certificate request signature");
        }
        return request;
    }

    /// A copy of the status with one more true condition. The server fills in its times.
    ObjectNode statusWith(String condition, String reason, String message) {
        ObjectNode status = object.copyOfStatus();
        status.withArrayProperty("conditions").add(Condition.of(condition, true, reason, message));
        return status;
    }
}
