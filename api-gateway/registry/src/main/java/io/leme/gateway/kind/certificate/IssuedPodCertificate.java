package io.leme.gateway.kind.certificate;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.kind.validation.RuleTable;
import io.leme.gateway.kind.validation.SignerValidation;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.pki.PkiException;
import io.leme.machinery.pki.PodCertificates;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;

/// Checks the status of a request that a signer marks as issued: the certificate is for the
/// requested key, begins now, lives no longer than was asked for, and the status has its times.
record IssuedPodCertificate(ValidatedField status, ValidatedField spec, Instant now) {
    private static final int MAX_CHAIN_BYTES = 100 * 1024;
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(5);
    private static final Duration REFRESH_MARGIN = Duration.ofMinutes(10);

    /// A mailbox of RFC 5322 without a display name.
    private static final Pattern MAILBOX =
            Pattern.compile(
                    "(?:ATOMS|\"[^\"]++\")@ATOMS"
                            .replace("ATOMS", "ATOM(?:\\.ATOM)*+")
                            .replace("ATOM", "[\\w!#$%&'*+/=?^`{|}~-]++"));

    void check() {
        if (!chain().requireAtMostBytes(MAX_CHAIN_BYTES)) {
            return;
        }
        Optional<byte[]> key = requestedKey();
        if (key.isEmpty()) {
            spec.at("stubPKCS10Request").invalidWithoutValue("must be a valid PKCS#10 CSR");
            return;
        }
        PodCertificates.Leaf leaf;
        try {
            leaf = PodCertificates.leaf(chain().text(), key.get());
        } catch (PkiException invalid) {
            chain().invalid(chain().text(), String.valueOf(invalid.getMessage()));
            return;
        }
        names(leaf);
        RuleTable.check("issued-certificate-times", status);
        if (status.errors().isEmpty()) {
            times(leaf);
        }
    }

    /// A request that was made through `v1beta1` may have the bare key.
    private Optional<byte[]> requestedKey() {
        ValidatedField bare = spec.at("pkixPublicKey");
        return bare.isNonEmpty()
                ? Optional.of(bytes(bare.value()))
                : PodCertificates.key(bytes(spec.at("stubPKCS10Request").value()));
    }

    private void names(PodCertificates.Leaf leaf) {
        for (String name : leaf.dnsNames()) {
            if (name.isEmpty()) {
                chain().invalid(name, "leaf certificate should not contain empty DNSName");
            }
            if (name.contains("..")) {
                chain().invalid(name, "leaf certificate's DNSName should not contain '..'");
            }
            if (name.startsWith(".") || name.endsWith(".")) {
                chain().invalid(
                                name,
                                "leaf certificate's DNSName should not start or end with '.'");
            }
        }
        leaf.emails().stream()
                .filter(each -> !MAILBOX.matcher(each).matches())
                .forEach(each ->
                        chain().invalid(
                                        each,
                                        "leaf certificate should not contain invalid"
                                                + " EmailAddress"));
    }

    /// Only the first mistake is reported.
    private void times(PodCertificates.Leaf leaf) {
        ValidatedField notBefore = status.at("notBefore");
        ValidatedField notAfter = status.at("notAfter");
        Duration lifetime = Duration.between(leaf.notBefore(), leaf.notAfter());
        BigInteger nanos = BigInteger.valueOf(lifetime.toSeconds()).multiply(BigInteger.TEN.pow(9));
        long asked = spec.at("maxExpirationSeconds").number();
        if (!time(notBefore).equals(leaf.notBefore())) {
            notBefore.invalid("must be set to the NotBefore time encoded in the leaf certificate");
        } else if (Duration.between(leaf.notBefore(), now).abs().compareTo(CLOCK_SKEW) >= 0) {
            notBefore.invalid("must be set to within 5 minutes of kube-apiserver's current time");
        } else if (!time(notAfter).equals(leaf.notAfter())) {
            notAfter.invalid("must be set to the NotAfter time encoded in the leaf certificate");
        } else if (lifetime.toSeconds() < SignerValidation.MIN_LIFETIME_SECONDS) {
            chain().invalid(nanos, "leaf certificate lifetime must be >= 1 hour");
        } else if (lifetime.toSeconds() > asked) {
            chain().invalid(
                            nanos,
                            "leaf certificate lifetime must be <= spec.maxExpirationSeconds ("
                                    + asked
                                    + ")");
        } else if (time(refresh()).isBefore(leaf.notBefore().plus(REFRESH_MARGIN))) {
            refresh().invalid("must be at least 10 minutes after status.notBefore");
        } else if (time(refresh()).isAfter(leaf.notAfter().minus(REFRESH_MARGIN))) {
            refresh().invalid("must be at least 10 minutes before status.notAfter");
        }
    }

    private ValidatedField chain() {
        return status.at("certificateChain");
    }

    private ValidatedField refresh() {
        return status.at("beginRefreshAt");
    }

    private static Instant time(ValidatedField field) {
        return KubernetesTime.parse(field.text()).orElse(Instant.MIN);
    }

    /// The decoder has checked that the field is base64.
    static byte[] bytes(JsonNode field) {
        return Base64.getMimeDecoder().decode(field.asText(""));
    }
}
