package io.leme.gateway.admission.certificate;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.pki.CertificateRequest;
import io.leme.machinery.pki.CertificateSubject;
import io.leme.machinery.pki.PkiException;
import java.util.List;

/// The subject of a certificate signing request.
///
/// @param commonName the user; empty without one
/// @param organizations the groups
public record RequestedSubject(String commonName, List<String> organizations) {
    /// The content is not a PKCS #10 request in PEM format.
    public static final class UnreadableRequestException extends Exception {
        private static final long serialVersionUID = 1L;

        UnreadableRequestException(PkiException cause) {
            super(cause.getMessage(), cause, false, false);
        }
    }

    /// @param object a `CertificateSigningRequest`
    public static RequestedSubject of(JsonNode object) throws UnreadableRequestException {
        try {
            CertificateSubject subject =
                    CertificateRequest.parse(object.at("/spec/request").asText("")).subject();
            return new RequestedSubject(subject.commonName(), subject.organizations());
        } catch (PkiException broken) {
            throw new UnreadableRequestException(broken);
        }
    }
}
