package io.leme.machinery.pki;

import io.leme.common.x509.ParsedCertificate;
import io.leme.common.x509.der.Der;
import io.leme.machinery.pki.PemDecoder.Decoded;
import java.security.cert.CertificateParsingException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Reads the certificates in the status of a signing request, which are PEM in base64.
public final class IssuedCertificates {
    private IssuedCertificates() {}

    /// Why the field is not valid; empty if it is.
    public static Optional<String> problem(String field) {
        try {
            var _ = parse(field);
            return Optional.empty();
        } catch (CertificateParsingException invalid) {
            return Optional.of(String.valueOf(invalid.getMessage()));
        }
    }

    /// When the first certificate expires; empty if the field is not valid.
    public static Optional<Instant> notAfter(String field) {
        try {
            return Optional.of(parse(field).getFirst().notAfter());
        } catch (CertificateParsingException invalid) {
            return Optional.empty();
        }
    }

    private static List<ParsedCertificate> parse(String field) throws CertificateParsingException {
        List<ParsedCertificate> all = new ArrayList<>();
        var pem = new PemDecoder(field);
        for (Optional<Decoded> block = pem.next(); block.isPresent(); block = pem.next()) {
            for (Der each : certificates(block.get())) {
                all.add(new ParsedCertificate(each.encoded()));
            }
        }
        require(!all.isEmpty(), "must contain at least one CERTIFICATE PEM block");
        return all;
    }

    private static List<Der> certificates(Decoded block) throws CertificateParsingException {
        require(
                block.label().equals("CERTIFICATE"),
                "only CERTIFICATE PEM blocks are allowed, found \"" + block.label() + '"');
        require(!block.hasHeaders(), "no PEM block headers are permitted");
        require(block.der().length > 0, "found CERTIFICATE PEM block containing 0 certificates");
        try {
            return Der.of(block.der()).rest(Der.SEQUENCE);
        } catch (CertificateParsingException malformed) {
            throw new CertificateParsingException("x509: malformed certificate", malformed);
        }
    }

    private static void require(boolean valid, String problem) throws CertificateParsingException {
        if (!valid) {
            throw new CertificateParsingException(problem);
        }
    }
}
