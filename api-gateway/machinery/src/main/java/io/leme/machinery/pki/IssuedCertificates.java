package io.leme.machinery.pki;

import static io.leme.common.x509.der.Der.require;

import io.leme.common.pem.PemBlock;
import io.leme.common.x509.ParsedCertificate;
import io.leme.common.x509.der.Der;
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
        for (PemBlock block : PemBlock.strict(PemFiles.ofField(field))) {
            for (Der each : certificates(block)) {
                all.add(new ParsedCertificate(each.encoded()));
            }
        }
        require(!all.isEmpty(), "must contain at least one CERTIFICATE PEM block");
        return all;
    }

    private static List<Der> certificates(PemBlock block) throws CertificateParsingException {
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
}
