package io.leme.gateway.kind.certificate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.rules.KindRules;
import io.leme.gateway.kind.validation.SignerValidation;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.status.FieldError;
import io.leme.machinery.pki.PodCertificates;
import java.time.InstantSource;
import java.util.List;

/// Pod certificate requests: a kubelet proves that it has a key, and a signer answers once.
///
/// @param clock with which the beginning of an issued certificate is compared
public record PodCertificateRequestRules(InstantSource clock) implements KindRules {
    private static final int MAX_STUB_BYTES = 10 * 1024;
    private static final List<String> OUTCOMES = List.of("Issued", "Denied", "Failed");

    /// The rest of `spec` is in the table of rules. It never changes.
    @Override
    public void validateCreate(ValidatedField request) {
        ValidatedField spec = request.at("spec");
        ValidatedField seconds = spec.at("maxExpirationSeconds");
        long least = SignerValidation.MIN_LIFETIME_SECONDS;
        long most = SignerValidation.maxLifetimeSeconds(spec.at("signerName").text());
        if (seconds.number() < least || seconds.number() > most) {
            seconds.invalid("must be in the range [%d, %d]".formatted(least, most));
        }
        proof(spec);
    }

    private static void proof(ValidatedField spec) {
        ValidatedField field = spec.at("stubPKCS10Request");
        byte[] stub = IssuedPodCertificate.bytes(field.value());
        if (stub.length == 0) {
            spec.invalidWithoutValue(
                    "exactly one of (stubPKCS10Request) or (pkixPublicKey,"
                            + " proofOfPossession) must be set");
        } else if (stub.length > MAX_STUB_BYTES) {
            spec.errors().add(FieldError.tooLong(field.path(), MAX_STUB_BYTES));
        } else {
            PodCertificates.problem(stub)
                    .ifPresent(problem -> {
                        if (problem.key().isEmpty()) {
                            field.invalidWithoutValue(problem.why());
                        } else {
                            field.invalid(problem.key(), problem.why());
                        }
                    });
        }
    }

    @Override
    public void validateStatus(ValidatedField request, ObjectNode current) {
        ValidatedField status = request.at("status");
        JsonNode before = current.path("status");
        conditions(status.at("conditions"));
        if (!status.errors().isEmpty() || status.value().equals(before)) {
            return;
        }
        String outcome = status.at("conditions").first().at("type").text();
        if (!before.path("conditions").isEmpty()) {
            status.invalidWithoutValue(
                    "immutable after PodCertificateRequest is issued, denied, or failed");
        } else if (outcome.isEmpty()) {
            status.invalidWithoutValue(
                    "status is immutable unless transitioning to \"Issued\","
                            + " \"Denied\", or \"Failed\"");
        } else if (outcome.equals("Issued")) {
            new IssuedPodCertificate(status, request.at("spec"), clock.instant()).check();
        } else if (status.value().size() > 1) {
            status.invalidWithoutValue(
                    "non-condition status fields must be empty when denying or failing"
                            + " the PodCertificateRequest");
        }
    }

    /// Kubernetes puts a dot before the index in these paths.
    private static void conditions(ValidatedField conditions) {
        int outcomes = 0;
        for (ValidatedField element : conditions.elements()) {
            ValidatedField condition =
                    conditions.at("[" + element.name() + "]").with(element.value());
            ValidatedField type = condition.at("type");
            if (!OUTCOMES.contains(type.text())) {
                type.notSupported(OUTCOMES);
                continue;
            }
            if (++outcomes > 1) {
                type.invalid(
                        "There may be at most one condition with type \"Issued\","
                                + " \"Denied\", or \"Failed\"");
            }
            condition.at("status").oneOf(List.of("True"));
        }
    }
}
