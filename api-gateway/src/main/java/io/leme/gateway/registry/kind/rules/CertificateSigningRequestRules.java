package io.leme.gateway.registry.kind.rules;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.meta.KubernetesTime;
import io.leme.gateway.meta.status.FieldError;
import io.leme.gateway.registry.kind.validation.SubresourceWrites;
import io.leme.gateway.registry.kind.validation.ValidatedField;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Certificate signing requests: the request is PEM with one DER sequence. Who signs it checks its
/// content.
public final class CertificateSigningRequestRules implements KindRules {
    private static final String LEGACY_SIGNER = "kubernetes.io/legacy-unknown";
    private static final Pattern PEM =
            Pattern.compile(
                    "-----BEGIN CERTIFICATE REQUEST-----\\s*([A-Za-z0-9+/=\\s]+)"
                            + "-----END CERTIFICATE REQUEST-----");
    private static final int SEQUENCE = 0x30;

    private final InstantSource clock;

    /// @param clock for the times of conditions
    public CertificateSigningRequestRules(InstantSource clock) {
        this.clock = clock;
    }

    /// The request itself never changes.
    @Override
    public void prepareForUpdate(ObjectNode request, ObjectNode current, String subresource) {
        SubresourceWrites.copy(current, request, "spec");
        if (!subresource.isEmpty()) {
            SigningRequestStatus.prepare(
                    request,
                    current,
                    subresource.equals("approval"),
                    KubernetesTime.seconds(clock.instant()));
        }
    }

    @Override
    public void validateStatus(ObjectNode request, ObjectNode current, List<FieldError> errors) {
        SigningRequestStatus.check(
                ValidatedField.root(request, errors).at("status"), current.path("status"));
    }

    /// The request is owned by nobody, because nobody can change it.
    @Override
    public List<List<String>> ownableFields(String subresource) {
        return subresource.isEmpty()
                ? List.of(List.of("f:metadata"))
                : KindRules.super.ownableFields(subresource);
    }

    @Override
    public void validate(ObjectNode request, List<FieldError> errors) {
        ValidatedField spec = ValidatedField.root(request, errors).at("spec");
        ValidatedField content = spec.at("request");
        Optional<byte[]> der =
                decoded(content.text())
                        .map(bytes -> PEM.matcher(new String(bytes, StandardCharsets.ISO_8859_1)))
                        .filter(Matcher::find)
                        .flatMap(pem -> decoded(pem.group(1).replaceAll("\\s", "")));
        if (der.isEmpty()) {
            content.invalid("PEM block type must be CERTIFICATE REQUEST");
        } else if (der.get().length < 2 || der.get()[0] != SEQUENCE) {
            content.invalid("asn1: structure error: tags don't match");
        }
        ValidatedField signer = spec.at("signerName");
        if (signer.text().equals(LEGACY_SIGNER)) {
            signer.invalid("the legacy signerName is not allowed via this API version");
        }
    }

    static Optional<byte[]> decoded(String text) {
        try {
            return Optional.of(Base64.getDecoder().decode(text));
        } catch (IllegalArgumentException noBase64) {
            return Optional.empty();
        }
    }
}
