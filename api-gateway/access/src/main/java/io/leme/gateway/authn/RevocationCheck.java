package io.leme.gateway.authn;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;

/// Tells whether a client certificate is revoked. It goes with all that the certificate has opened:
/// its cached verdict, its connections and its sessions of the console.
///
/// Threads: any. It never waits. The checks of one certificate are equal.
@FunctionalInterface
public interface RevocationCheck {
    /// For credentials that can't be revoked.
    RevocationCheck NONE = () -> Status.GOOD;

    /// The answers of OCSP. Only [#GOOD] gives access.
    enum Status {
        GOOD,
        REVOKED,
        UNKNOWN
    }

    /// Makes the check of a certificate whose chain has been verified.
    @FunctionalInterface
    interface Source {
        Source WITHOUT_LIST = _ -> NONE;

        RevocationCheck of(X509Certificate certificate) throws CertificateException;
    }

    Status status();
}
