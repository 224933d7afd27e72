package io.leme.store.config;

import io.leme.store.tls.ClientCertificateRules;
import io.leme.store.tls.ReloadingKeyManager;
import io.leme.store.tls.RestrictedTrustManager;
import io.leme.store.tls.SplitKeyManager;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/// The TLS settings of a port. With a trusted authority every client needs a certificate of it, as
/// in etcd, where `--client-cert-auth` only requires that `--trusted-ca-file` is set. `clientRules`
/// are further requirements for client certificates.
public record PortTlsSettings(
        Path certificate,
        Path privateKey,
        Optional<Path> trustedAuthority,
        ClientCertificateRules clientRules,
        Parameters parameters,
        Optional<KeyFiles> outgoing) {

    /// Default versions and cipher suites, and no further requirements for client certificates.
    public PortTlsSettings(Path certificate, Path privateKey, Optional<Path> trustedAuthority) {
        this(
                certificate,
                privateKey,
                trustedAuthority,
                ClientCertificateRules.NONE,
                Parameters.USUAL,
                Optional.empty());
    }

    /// The certificates that this member shows, to clients and to the servers that it connects to.
    ///
    /// @throws IOException when the files have no usable pair
    public X509ExtendedKeyManager keyManager() throws IOException {
        ReloadingKeyManager incoming = new ReloadingKeyManager(certificate, privateKey);
        return outgoing.isEmpty()
                ? incoming
                : new SplitKeyManager(
                        incoming,
                        new ReloadingKeyManager(
                                outgoing.get().certificate(), outgoing.get().privateKey()));
    }

    /// Decides which certificates of clients and servers are accepted.
    ///
    /// @throws IOException when a file cannot be used
    public X509ExtendedTrustManager trustManager() throws IOException {
        return RestrictedTrustManager.of(trustedAuthority.orElseThrow(), clientRules);
    }

    /// Whether a client without a certificate is refused.
    public boolean requiresClientCertificates() {
        return trustedAuthority.isPresent();
    }

    /// A certificate and its private key, which may be in one file.
    public record KeyFiles(Path certificate, Path privateKey) {}

    /// TLS versions and cipher suites, with Java's names.
    ///
    /// @param protocols the preferred one first
    /// @param cipherSuites those of TLS 1.2; empty for Java's defaults
    public record Parameters(List<String> protocols, List<String> cipherSuites) {
        public static final Parameters USUAL =
                new Parameters(List.of("TLSv1.3", "TLSv1.2"), List.of());

        public Parameters {
            protocols = List.copyOf(protocols);
            cipherSuites = List.copyOf(cipherSuites);
        }
    }
}
