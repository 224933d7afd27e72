package io.leme.common.x509;

import io.leme.common.x509.ChainVerifier.Verified;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLSession;

/// A trust manager that verifies certificates with a [ChainVerifier].
public final class ChainTrustManager extends HandshakeTrustManager {
    /// TLS lets no session be resumed for longer.
    private static final Duration MAX_SESSION_LIFETIME = Duration.ofDays(7);

    private final Supplier<ChainVerifier> verifier;
    private final InstantSource clock;

    /// @param verifier is asked in each handshake, so that the roots can change
    public ChainTrustManager(Supplier<ChainVerifier> verifier, InstantSource clock) {
        this.verifier = verifier;
        this.clock = clock;
    }

    /// With the clock of the system.
    public ChainTrustManager(Supplier<ChainVerifier> verifier) {
        this(verifier, InstantSource.system());
    }

    /// With roots that don't change, and the clock of the system.
    public ChainTrustManager(ChainVerifier verifier) {
        this(() -> verifier);
    }

    @Override
    public void checkClient(List<X509Certificate> chain, Optional<SSLSession> handshake)
            throws CertificateException {
        Instant now = clock.instant();
        limitResumption(verifier.get().verifyClient(chain, now), now, handshake);
    }

    @Override
    public void checkServer(
            List<X509Certificate> chain, Optional<String> host, Optional<SSLSession> handshake)
            throws CertificateException {
        Instant now = clock.instant();
        limitResumption(verifier.get().verifyServer(chain, host, now), now, handshake);
    }

    /// Unlike Go, Java checks no certificate when a session is resumed. So a session that could
    /// outlive its chain can't be resumed.
    private static void limitResumption(
            Verified chain, Instant now, Optional<SSLSession> handshake) {
        if (chain.notAfter().isBefore(now.plus(MAX_SESSION_LIFETIME))) {
            handshake.ifPresent(SSLSession::invalidate);
        }
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return verifier.get().authorities().toArray(X509Certificate[]::new);
    }
}
