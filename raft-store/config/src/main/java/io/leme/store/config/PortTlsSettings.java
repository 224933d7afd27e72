package io.leme.store.config;

import io.leme.common.x509.HandshakeTrustManager;
import io.leme.store.tls.ClientCertificateRules;
import io.leme.store.tls.ReloadingKeyManager;
import io.leme.store.tls.RestrictedTrustManager;
import io.leme.store.tls.SelfSignedCertificate;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.X509ExtendedKeyManager;

/// The TLS settings of a port.
///
/// @param clientRules further requirements for client certificates
/// @param outgoing what the member shows as a client, if that is not `certificate`
public record PortTlsSettings(
        Path certificate,
        Path privateKey,
        Trust trust,
        ClientCertificateRules clientRules,
        Parameters parameters,
        Optional<KeyFiles> outgoing) {
    /// The issuers whose certificates are accepted.
    public sealed interface Trust {
        /// Whether every client needs a certificate.
        boolean verifiesClients();

        /// Clients and servers need a certificate of this authority. As in etcd, that does not
        /// depend on `--client-cert-auth`.
        record Authority(Path file) implements Trust {
            @Override
            public boolean verifiesClients() {
                return true;
            }
        }

        /// Servers need a certificate of an authority of the system, and so do verified clients.
        record SystemAuthorities(boolean verifiesClients) implements Trust {}

        /// The member generates its certificate and verifies none (etcd: `--auto-tls`), so
        /// connections are encrypted and not authenticated.
        record SelfSigned(List<String> hosts, int validYears) implements Trust {
            public SelfSigned {
                hosts = List.copyOf(hosts);
            }

            @Override
            public boolean verifiesClients() {
                return false;
            }
        }
    }

    /// The certificates that this member shows, to clients and to the servers that it connects to.
    /// Writes a self-signed one first, unless a valid one exists.
    ///
    /// @throws IOException when the files have no usable pair
    public X509ExtendedKeyManager keyManager() throws IOException {
        if (trust instanceof Trust.SelfSigned(List<String> hosts, int validYears)) {
            new SelfSignedCertificate(certificate, privateKey)
                    .ensure(hosts, Instant.now(), validYears);
        }
        ReloadingKeyManager incoming = new ReloadingKeyManager(certificate, privateKey);
        if (outgoing.isEmpty()) {
            return incoming;
        }
        KeyFiles files = outgoing.get();
        return incoming.withClientPair(files.certificate(), files.privateKey());
    }

    /// Decides which certificates of clients and servers are accepted.
    ///
    /// @throws IOException when a file cannot be used
    public HandshakeTrustManager trustManager() throws IOException {
        return switch (trust) {
            case Trust.Authority(Path file) -> RestrictedTrustManager.of(file, clientRules);
            case Trust.SystemAuthorities(boolean verifiesClients) ->
                    RestrictedTrustManager.ofSystem(verifiesClients, clientRules);
            case Trust.SelfSigned _ -> RestrictedTrustManager.ofEverybody();
        };
    }

    /// Whether a client without a certificate is refused.
    public boolean requiresClientCertificates() {
        return trust.verifiesClients();
    }

    /// The file of the authority, if the flags name one.
    public Optional<Path> trustedAuthority() {
        return trust instanceof Trust.Authority(Path file) ? Optional.of(file) : Optional.empty();
    }

    /// A certificate and its private key, which may be in one file.
    public record KeyFiles(Path certificate, Path privateKey) {
        /// Empty unless both are present.
        public static Optional<KeyFiles> of(Optional<Path> certificate, Optional<Path> privateKey) {
            return certificate.flatMap(first -> privateKey.map(key -> new KeyFiles(first, key)));
        }

        /// @throws IOException when the files have no usable pair
        public X509ExtendedKeyManager keyManager() throws IOException {
            return new ReloadingKeyManager(certificate, privateKey);
        }
    }

    /// TLS versions and cipher suites, with Java's names.
    ///
    /// @param protocols the preferred one first
    /// @param cipherSuites those of TLS 1.2; empty for Java's defaults
    public record Parameters(List<String> protocols, List<String> cipherSuites) {
        public Parameters {
            protocols = List.copyOf(protocols);
            cipherSuites = List.copyOf(cipherSuites);
        }
    }
}
