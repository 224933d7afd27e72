package io.leme.gateway.authn;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;

/// Tells whether a client certificate or a static token has ended. It goes with all that they have
/// opened: a cached verdict, connections and sessions of the console.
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

    /// Makes the check of a certificate whose chain, which begins with it, has been verified.
    @FunctionalInterface
    interface Source {
        Source WITHOUT_LIST = _ -> NONE;

        RevocationCheck of(List<X509Certificate> chain) throws CertificateException;
    }

    Status status();
}
