package io.leme.gateway.registry.kind.rules;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.meta.KubernetesTime;
import io.leme.gateway.meta.status.FieldError;
import io.leme.gateway.pki.RequestSignature;
import io.leme.gateway.registry.kind.validation.SubresourceWrites;
import io.leme.gateway.registry.kind.validation.ValidatedField;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Certificate signing requests: the request is PEM, and is signed with the key in it. Its signer
/// checks what it asks for.
public final class CertificateSigningRequestRules implements KindRules {
    private static final String LEGACY_SIGNER = "kubernetes.io/legacy-unknown";
    private static final String BEGIN = "-----BEGIN CERTIFICATE REQUEST-----";
    private static final Pattern PEM =
            Pattern.compile(BEGIN + "\\s*([A-Za-z0-9+/=\\s]+)-----END CERTIFICATE REQUEST-----");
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
        Optional<byte[]> der = der(pem(content));
        if (der.isEmpty()) {
            content.invalid("PEM block type must be CERTIFICATE REQUEST");
        } else if (!isSequence(der.get())) {
            content.invalid("asn1: structure error: tags don't match");
        }
        ValidatedField signer = spec.at("signerName");
        if (signer.text().equals(LEGACY_SIGNER)) {
            signer.invalid("the legacy signerName is not allowed via this API version");
        }
    }

    /// The signature is checked only once, because the request never changes. A second request in
    /// the text is refused, because parsers of PEM differ in which one they take.
    @Override
    public void validateCreate(ObjectNode request, List<FieldError> errors) {
        ValidatedField content = ValidatedField.root(request, errors).at("spec").at("request");
        String pem = pem(content);
        if (pem.indexOf(BEGIN) != pem.lastIndexOf(BEGIN)) {
            content.invalid("must have only one PEM block of the type CERTIFICATE REQUEST");
            return;
        }
        der(pem).filter(CertificateSigningRequestRules::isSequence)
                .flatMap(RequestSignature::problem)
                .ifPresent(content::invalid);
    }

    private static String pem(ValidatedField content) {
        return decoded(content.text())
                .map(bytes -> new String(bytes, StandardCharsets.ISO_8859_1))
                .orElse("");
    }

    private static Optional<byte[]> der(String pem) {
        Matcher block = PEM.matcher(pem);
        return block.find() ? decoded(block.group(1).replaceAll("\\s", "")) : Optional.empty();
    }

    private static boolean isSequence(byte[] der) {
        return der.length >= 2 && der[0] == SEQUENCE;
    }

    static Optional<byte[]> decoded(String text) {
        try {
            return Optional.of(Base64.getDecoder().decode(text));
        } catch (IllegalArgumentException noBase64) {
            return Optional.empty();
        }
    }
}
