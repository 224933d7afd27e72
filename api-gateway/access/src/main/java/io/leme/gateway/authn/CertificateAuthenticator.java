package io.leme.gateway.authn;

import io.leme.common.digest.Digests;
import io.leme.machinery.meta.User;
import io.leme.machinery.pki.CertificateSubject;
import io.leme.machinery.pki.ClientAuthorities;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/// Authenticates callers by client certificate, as Kubernetes does: the subject's CN is the user,
/// and each O is a group. A valid certificate without a CN counts as no credential.
///
/// The certificate needs a chain for clients up to one of the current authorities. Kubernetes
/// checks no revocation; here the verdict has a [RevocationCheck], whose answer is never cached.
public final class CertificateAuthenticator implements Authenticator {
    /// Verified chains are cached for a while, because checking signatures takes longer than many
    /// requests.
    private static final int MAX_CACHED = 4096;

    private static final Duration CACHE_DURATION = Duration.ofMinutes(1);

    private volatile Map<List<X509Certificate>, Known> known = new ConcurrentHashMap<>();
    private final ClientAuthorities authorities;
    private final InstantSource clock;
    private final RevocationCheck.Source revocations;

    /// A verified chain.
    ///
    /// @param until time at which it is verified again
    private record Known(AuthenticationResult verdict, Instant verified, Instant until) {}

    /// @param authorities as for [ClientAuthorities]
    public CertificateAuthenticator(
            Supplier<List<X509Certificate>> authorities,
            RevocationCheck.Source revocations,
            InstantSource clock) {
        this.revocations = revocations;
        this.authorities = new ClientAuthorities(authorities);
        this.clock = clock;
    }

    /// Has all chains verified again. To be called after the authorities have changed.
    public void forget() {
        known = new ConcurrentHashMap<>();
    }

    @Override
    public AuthenticationResult authenticate(Credentials credentials) {
        List<X509Certificate> chain = credentials.certificates();
        if (chain.isEmpty()) {
            return new AuthenticationResult.Absent();
        }
        Known cached = known.get(chain);
        Instant now = clock.instant();
        return cached != null && now.isBefore(cached.until()) && !now.isBefore(cached.verified())
                ? cached.verdict()
                : verify(chain, now);
    }

    private AuthenticationResult verify(List<X509Certificate> chain, Instant now) {
        // Taken first, so that a verdict by the previous authorities is forgotten with them.
        Map<List<X509Certificate>, Known> cache = known;
        try {
            ClientAuthorities.Holder holder = authorities.verify(chain, now);
            Instant end = holder.notAfter();
            AuthenticationResult verdict = user(holder.subject(), chain, end);
            if (cache.size() >= MAX_CACHED) {
                cache.clear();
            }
            Instant soon = now.plus(CACHE_DURATION);
            cache.put(chain, new Known(verdict, now, soon.isBefore(end) ? soon : end));
            return verdict;
        } catch (GeneralSecurityException e) {
            return new AuthenticationResult.Refused(
                    "the certificate is not valid: " + e.getMessage());
        }
    }

    private AuthenticationResult user(
            CertificateSubject subject, List<X509Certificate> chain, Instant expires)
            throws GeneralSecurityException {
        if (subject.commonName().isEmpty()) {
            return new AuthenticationResult.Absent();
        }
        List<String> uids = subject.uids();
        if (uids.size() > 1 || uids.contains("")) {
            return new AuthenticationResult.Refused(
                    "the certificate has several UIDs, or an empty one");
        }
        var credential = List.of("X509SHA256=" + Digests.sha256Hex(chain.getFirst().getEncoded()));
        String uid = uids.isEmpty() ? "" : uids.getFirst();
        return new AuthenticationResult.Known(
                User.authenticated(subject.commonName(), uid, subject.organizations())
                        .with(Map.of("authentication.kubernetes.io/credential-id", credential)),
                List.of(),
                revocations.of(chain),
                expires);
    }
}
