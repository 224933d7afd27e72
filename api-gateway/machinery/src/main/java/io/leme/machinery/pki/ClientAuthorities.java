package io.leme.machinery.pki;

import io.leme.common.x509.ChainVerifier;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;

/// Verifies the certificates of clients.
///
/// Threads: any.
public final class ClientAuthorities {
    private final Supplier<List<X509Certificate>> source;
    private volatile ChainVerifier verifier;

    /// The holder of a verified certificate.
    ///
    /// @param notAfter when the first certificate of the chain expires, which may be the root
    public record Holder(CertificateSubject subject, Instant notAfter) {}

    /// @param source is asked now and for each chain
    public ClientAuthorities(Supplier<List<X509Certificate>> source) {
        this.source = source;
        this.verifier = new ChainVerifier(source.get());
    }

    /// @param presented the client's certificate, and then any others in any order
    public Holder verify(List<X509Certificate> presented, Instant now) throws CertificateException {
        List<X509Certificate> authorities = source.get();
        ChainVerifier current = verifier;
        if (!authorities.equals(current.authorities())) {
            current = new ChainVerifier(authorities);
            verifier = current;
        }
        ChainVerifier.Verified chain = current.verifyClient(presented, now);
        return new Holder(CertificateSubject.of(chain.leaf().subject()), chain.notAfter());
    }
}
