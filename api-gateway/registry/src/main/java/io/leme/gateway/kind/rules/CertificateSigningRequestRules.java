package io.leme.gateway.kind.rules;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.JsonFields;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.pki.CertificateRequest;
import java.time.InstantSource;
import java.util.List;

/// Certificate signing requests: the request is PEM, and is signed with the key in it. Its signer
/// checks what it asks for.
///
/// @param clock for the times of conditions
public record CertificateSigningRequestRules(InstantSource clock) implements KindRules {

    /// The request itself never changes.
    @Override
    public void prepareForUpdate(ObjectNode request, ObjectNode current, String subresource) {
        JsonFields.copy(current, request, "spec");
        if (!subresource.isEmpty()) {
            SigningRequestStatus.prepare(
                    request,
                    current,
                    subresource.equals("approval"),
                    KubernetesTime.seconds(clock.instant()));
        }
    }

    @Override
    public void validateStatus(ValidatedField request, ObjectNode current) {
        SigningRequestStatus.check(request.at("status"), current.path("status"));
    }

    /// The request is owned by nobody, because nobody can change it.
    @Override
    public List<List<String>> ownableFields(String subresource) {
        return subresource.isEmpty()
                ? List.of(List.of("f:metadata"))
                : KindRules.super.ownableFields(subresource);
    }

    /// This is checked only once, because `spec` never changes.
    @Override
    public void validateCreate(ValidatedField request) {
        ValidatedField spec = request.at("spec");
        ValidatedField content = spec.at("request");
        CertificateRequest.problem(content.text()).ifPresent(content::invalid);
    }
}
