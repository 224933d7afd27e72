package io.leme.machinery.pki;

import io.leme.common.tls.CertificateBuilder;
import io.leme.common.tls.Identity;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;

/// A certificate authority. Its own certificate ends after ten years, and begins in 1970, so that
/// it survives the correction of a clock that was ahead. The certificates that it issues last one
/// year. They begin an hour in the past, so that peers with a slow clock accept them.
public final class CertificateAuthority {
    static final Duration AUTHORITY_VALIDITY = Duration.ofDays(3650);
    static final Duration IDENTITY_VALIDITY = Duration.ofDays(365);

    private static final Duration BACKDATED = Duration.ofHours(1);

    /// A clock that shows less is wrong, as at the boot of a machine without a battery.
    private static final Instant EARLIEST_TIME = Instant.parse("2026-01-01T00:00:00Z");

    private final Identity self;
    private final SecureRandom random;

    CertificateAuthority(Identity self, SecureRandom random) {
        this.self = self;
        this.random = random;
    }

    /// Creates a self-signed authority with the given name.
    static CertificateAuthority create(String name, Instant now, SecureRandom random) {
        X500Name subject = new X500NameBuilder().addRDN(BCStyle.CN, name).build();
        try {
            KeyPair keys = CertificateBuilder.newKeys("EC", random);
            var certificate =
                    ofAuthority(subject, subject, keys.getPublic(), now, random)
                            .sign(keys.getPrivate());
            return new CertificateAuthority(new Identity(certificate, keys.getPrivate()), random);
        } catch (IOException | GeneralSecurityException e) {
            throw new PkiException("can't create the CA certificate", e);
        }
    }

    /// Certifies another CA, so that whoever trusts only this one accepts its certificates too.
    X509Certificate crossSign(X509Certificate other, Instant now) {
        try {
            var keyId =
                    new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(self.certificate());
            return ofAuthority(
                            name(self.certificate()),
                            name(other),
                            other.getPublicKey(),
                            now,
                            random)
                    .extension(Extension.authorityKeyIdentifier, false, keyId)
                    .sign(self.key());
        } catch (IOException | GeneralSecurityException e) {
            throw new PkiException("can't cross-sign the CA certificate", e);
        }
    }

    private static CertificateBuilder ofAuthority(
            X500Name issuer, X500Name subject, PublicKey key, Instant now, SecureRandom random)
            throws IOException, GeneralSecurityException {

        Instant end = (now.isBefore(EARLIEST_TIME) ? EARLIEST_TIME : now).plus(AUTHORITY_VALIDITY);
        var keyId = new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key);
        return new CertificateBuilder(issuer, subject, key.getEncoded(), Instant.EPOCH, end, random)
                .authority(true)
                .keyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign | KeyUsage.digitalSignature)
                .extension(Extension.subjectKeyIdentifier, false, keyId);
    }

    private static X500Name name(X509Certificate certificate) {
        return X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
    }

    /// The authority's own certificate and key.
    public Identity self() {
        return self;
    }

    /// Issues a certificate for a new key.
    public Identity issue(CertificateProfile profile, Instant now) {
        return issue(profile, now, IDENTITY_VALIDITY);
    }

    Identity issue(CertificateProfile profile, Instant now, Duration validity) {
        X500Name issuer = name(self.certificate());
        Instant start = now.minus(BACKDATED);
        Instant end = now.plus(validity);
        try {
            KeyPair keys = CertificateBuilder.newKeys(profile.keyKind().name(), random);
            byte[] key = keys.getPublic().getEncoded();
            // Without the CA's serial number, by which OpenSSL would reject its cross-signed twin.
            var keyId =
                    new AuthorityKeyIdentifier(
                            new JcaX509ExtensionUtils()
                                    .createAuthorityKeyIdentifier(self.certificate())
                                    .getKeyIdentifierOctets());
            var certificate =
                    new CertificateBuilder(issuer, subject(profile), key, start, end, random)
                            .authority(false)
                            .keyUsage(KeyUsage.digitalSignature)
                            .purposes(uses(profile))
                            .extension(Extension.authorityKeyIdentifier, false, keyId)
                            .hosts(profile.hosts())
                            .sign(self.key());
            return new Identity(certificate, keys.getPrivate());
        } catch (IOException | GeneralSecurityException e) {
            throw new PkiException("can't create a certificate for " + profile.commonName(), e);
        }
    }

    private static X500Name subject(CertificateProfile profile) {
        var name = new X500NameBuilder();
        profile.organizations().forEach(each -> name.addRDN(BCStyle.O, each));
        return name.addRDN(BCStyle.CN, profile.commonName()).build();
    }

    private static KeyPurposeId[] uses(CertificateProfile profile) {
        List<KeyPurposeId> uses = new ArrayList<>();
        if (profile.server()) {
            uses.add(KeyPurposeId.id_kp_serverAuth);
        }
        if (profile.client()) {
            uses.add(KeyPurposeId.id_kp_clientAuth);
        }
        return uses.toArray(KeyPurposeId[]::new);
    }
}
