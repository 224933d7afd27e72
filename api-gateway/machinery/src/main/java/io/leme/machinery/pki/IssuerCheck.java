package io.leme.machinery.pki;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds out which authority issued a certificate of the [PkiDirectory].
public final class IssuerCheck {
    private static final Logger LOG = LoggerFactory.getLogger(IssuerCheck.class);

    private IssuerCheck() {}

    /// Compares the key identifiers in both certificates, which takes less of a start than the
    /// first verification of a signature. Verifies the signature if one of them has none.
    public static boolean isIssuedBy(X509Certificate certificate, X509Certificate authority) {
        byte @Nullable [] issuer = issuerKey(certificate);
        byte @Nullable [] key = ownKey(authority);
        if (issuer == null || key == null) {
            return isSignedBy(certificate, authority);
        }
        return Arrays.equals(issuer, key);
    }

    public static boolean isSignedBy(X509Certificate certificate, X509Certificate authority) {
        try {
            certificate.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            LOG.debug("{} did not sign {}", authority, certificate, e);
            return false;
        }
    }

    private static byte @Nullable [] issuerKey(X509Certificate certificate) {
        byte[] extension = certificate.getExtensionValue(Extension.authorityKeyIdentifier.getId());
        return extension == null
                ? null
                : AuthorityKeyIdentifier.getInstance(value(extension)).getKeyIdentifierOctets();
    }

    /// The subject key identifier, if there is one.
    static byte @Nullable [] ownKey(X509Certificate certificate) {
        byte[] extension = certificate.getExtensionValue(Extension.subjectKeyIdentifier.getId());
        return extension == null
                ? null
                : SubjectKeyIdentifier.getInstance(value(extension)).getKeyIdentifier();
    }

    private static Object value(byte[] extension) {
        try {
            return JcaX509ExtensionUtils.parseExtensionValue(extension);
        } catch (IOException e) {
            throw new PkiException("an extension of a certificate can't be decoded", e);
        }
    }
}
