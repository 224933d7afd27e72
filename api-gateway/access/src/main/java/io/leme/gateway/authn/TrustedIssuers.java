package io.leme.gateway.authn;

import io.leme.machinery.pki.IssuerCheck;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Supplier;

/// Ends what a certificate has opened when its CA is no longer trusted. A CA whose certificate is
/// renewed keeps its key, and so ends nothing.
///
/// @param issuers the authorities that have vouched for the certificate
/// @param own the check of the certificate itself
public record TrustedIssuers(
        Supplier<List<X509Certificate>> authorities,
        List<X509Certificate> issuers,
        RevocationCheck own)
        implements RevocationCheck {

    /// Adds this check to those of a source.
    public static Source beside(Source source, Supplier<List<X509Certificate>> authorities) {
        return chain -> {
            // The rest of a chain may be cross-signed by a CA that it does not need.
            List<X509Certificate> direct = issuersOf(chain.subList(0, 1), authorities.get());
            return new TrustedIssuers(
                    authorities,
                    direct.isEmpty() ? issuersOf(chain, authorities.get()) : direct,
                    source.of(chain));
        };
    }

    private static List<X509Certificate> issuersOf(
            List<X509Certificate> chain, List<X509Certificate> authorities) {
        return authorities.stream()
                .filter(ca ->
                        chain.stream()
                                .anyMatch(each ->
                                        each.equals(ca) || IssuerCheck.isIssuedBy(each, ca)))
                .toList();
    }

    @Override
    public Status status() {
        List<X509Certificate> trusted = authorities.get();
        boolean holds =
                trusted.containsAll(issuers)
                        || trusted.stream()
                                .map(X509Certificate::getPublicKey)
                                .toList()
                                .containsAll(
                                        issuers.stream()
                                                .map(X509Certificate::getPublicKey)
                                                .toList());
        return holds ? own.status() : Status.REVOKED;
    }
}
