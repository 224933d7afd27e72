package io.leme.machinery.pki;

import io.leme.common.x509.DistinguishedName;
import io.leme.common.x509.ParsedCertificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;

/// The parts of the subject of a certificate or a signing request that say who its user is.
///
/// @param commonName the user; the last of several, and empty without one
/// @param organizations the groups
/// @param uids the values of Kubernetes' attribute for the UID of a user
public record CertificateSubject(String commonName, List<String> organizations, List<String> uids) {
    private static final String UID = "1.3.6.1.4.1.57683.2";

    public CertificateSubject {
        organizations = List.copyOf(organizations);
        uids = List.copyOf(uids);
    }

    /// @throws CertificateException if the certificate is malformed
    public static CertificateSubject of(X509Certificate certificate) throws CertificateException {
        return of(ParsedCertificate.subjectOf(certificate));
    }

    static CertificateSubject of(DistinguishedName name) {
        return new CertificateSubject(name.commonName(), name.organizations(), name.values(UID));
    }
}
