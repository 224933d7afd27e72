package io.leme.machinery.pki;

import io.leme.common.tls.CertificateBuilder;
import io.leme.common.tls.Identity;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;

/// Signs certificate requests, with the validity periods of Kubernetes.
public final class RequestSigner {
    private static final Duration BACKDATED = Duration.ofMinutes(5);

    /// A shorter lifetime is counted from now, a longer one from the backdated start.
    private static final Duration SHORT_LIFETIME = Duration.ofHours(8);

    private static final Map<String, Integer> KEY_USAGES =
            Map.of(
                    "digital signature", KeyUsage.digitalSignature,
                    "key encipherment", KeyUsage.keyEncipherment);
    private static final Map<String, KeyPurposeId> PURPOSES =
            Map.of(
                    "server auth", KeyPurposeId.id_kp_serverAuth,
                    "client auth", KeyPurposeId.id_kp_clientAuth);

    private final Identity authority;
    private final SecureRandom random;

    public RequestSigner(Identity authority, SecureRandom random) {
        this.authority = authority;
        this.random = random;
    }

    /// The certificate is never that of an authority, and does not outlast that of its issuer.
    ///
    /// @param usages by their names in Kubernetes: `client auth`, `server auth` or both, and any of
    ///   `digital signature` and `key encipherment`
    /// @throws PkiException if the authority has expired
    public X509Certificate sign(
            CertificateRequest request, List<String> usages, Instant now, Duration lifetime) {
        X509Certificate issuer = authority.certificate();
        Instant issuerEnd = issuer.getNotAfter().toInstant();
        if (!now.isBefore(issuerEnd)) {
            throw new PkiException("the authority expired on " + issuerEnd);
        }
        Instant start = now.minus(BACKDATED);
        Instant end = (lifetime.compareTo(SHORT_LIFETIME) < 0 ? now : start).plus(lifetime);
        X500Name subject = CertifiedNames.subject(request.name());
        var builder =
                new CertificateBuilder(
                        X500Name.getInstance(issuer.getSubjectX500Principal().getEncoded()),
                        subject,
                        request.key().encoded(),
                        start,
                        end.isBefore(issuerEnd) ? end : issuerEnd,
                        random);
        try {
            addExtensions(builder, usages);
            if (!request.names().isEmpty()) {
                // RFC 5280 wants the extension critical if the subject is empty.
                builder.extension(
                        Extension.subjectAlternativeName,
                        subject.size() == 0,
                        CertifiedNames.alternatives(request.names()));
            }
            return builder.sign(authority.key());
        } catch (IOException | GeneralSecurityException e) {
            throw new PkiException(
                    "can't create a certificate for " + request.subject().commonName(), e);
        }
    }

    /// When [#sign] made a certificate, by the signer's clock; empty if it has another origin. The
    /// order of the extensions tells them apart: [CertificateAuthority] begins with the
    /// constraints, and backdates by another time.
    public static Optional<Instant> signingTime(X509Certificate certificate)
            throws CertificateException {
        List<?> order = new JcaX509CertificateHolder(certificate).getExtensionOIDs();
        var own = List.of(Extension.extendedKeyUsage, Extension.basicConstraints);
        return Collections.indexOfSubList(order, own) < 0
                ? Optional.empty()
                : Optional.of(certificate.getNotBefore().toInstant().plus(BACKDATED));
    }

    private void addExtensions(CertificateBuilder builder, List<String> usages) throws IOException {
        int bits =
                usages.stream()
                        .mapToInt(usage -> KEY_USAGES.getOrDefault(usage, 0))
                        .reduce(0, (a, b) -> a | b);
        KeyPurposeId[] purposes =
                usages.stream()
                        .distinct()
                        .map(PURPOSES::get)
                        .filter(Objects::nonNull)
                        .toArray(KeyPurposeId[]::new);
        builder.keyUsage(bits).purposes(purposes).authority(false);
        // Without the authority's serial number, so that its certificate can be renewed.
        byte[] keyIdentifier = IssuerCheck.ownKey(authority.certificate());
        if (keyIdentifier != null) {
            builder.extension(
                    Extension.authorityKeyIdentifier,
                    false,
                    new AuthorityKeyIdentifier(keyIdentifier));
        }
    }
}
