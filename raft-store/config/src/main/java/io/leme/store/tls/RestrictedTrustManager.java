package io.leme.store.tls;

import io.leme.common.pem.PemFile;
import io.leme.common.pem.UnusablePemException;
import io.leme.common.x509.ChainTrustManager;
import io.leme.common.x509.ChainVerifier;
import io.leme.common.x509.HandshakeTrustManager;
import io.leme.common.x509.ParsedCertificate;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Trusts certificates of an authority that satisfy [ClientCertificateRules]. As in etcd, the names
/// in these also hold for the servers that this process connects to, and the revocations do not.
/// Where etcd verifies no certificates of clients or of servers, all of them are trusted.
///
/// The list of revoked certificates is read at each handshake, as in etcd. Java does not check a
/// client that resumes a session, so with such a list no session can be resumed.
public final class RestrictedTrustManager extends HandshakeTrustManager {
    private static final Logger LOG = LoggerFactory.getLogger(RestrictedTrustManager.class);

    /// Null where every certificate is trusted.
    private final @Nullable ChainTrustManager clients;

    private final @Nullable ChainTrustManager servers;
    private final ClientCertificateRules rules;

    private RestrictedTrustManager(
            @Nullable ChainTrustManager clients,
            @Nullable ChainTrustManager servers,
            ClientCertificateRules rules) {
        this.clients = clients;
        this.servers = servers;
        this.rules = rules;
    }

    /// @throws IOException when the file of the authority cannot be used
    public static RestrictedTrustManager of(Path authority, ClientCertificateRules rules)
            throws IOException {
        var chains =
                new ChainTrustManager(new ChainVerifier(new PemFile(authority).certificates()));
        checkRevocations(rules);
        return new RestrictedTrustManager(chains, chains, rules);
    }

    /// Trusts the authorities of the Java runtime.
    public static RestrictedTrustManager ofSystem(
            boolean verifiesClients, ClientCertificateRules rules) throws IOException {
        try {
            var chains = new ChainTrustManager(ChainVerifier.ofPlatform());
            checkRevocations(rules);
            return new RestrictedTrustManager(verifiesClients ? chains : null, chains, rules);
        } catch (GeneralSecurityException unusable) {
            throw new UnusablePemException(
                    "the system's CAs cannot be used: " + unusable.getMessage(), unusable);
        }
    }

    /// For a client that trusts the authority in a file, or else those of the Java runtime.
    public static RestrictedTrustManager ofServers(Optional<Path> authority) throws IOException {
        return authority.isPresent()
                ? of(authority.get(), ClientCertificateRules.NONE)
                : ofSystem(true, ClientCertificateRules.NONE);
    }

    /// Verifies nothing, as etcd with `--peer-auto-tls`.
    public static RestrictedTrustManager ofEverybody() {
        return new RestrictedTrustManager(null, null, ClientCertificateRules.NONE);
    }

    /// An unusable list does not stop the start, as in etcd, because it may be written later.
    private static void checkRevocations(ClientCertificateRules rules) {
        try {
            if (rules.revocations().isPresent()) {
                new PemFile(rules.revocations().get()).revocations();
            }
        } catch (IOException unusable) {
            LOG.warn("all certificates are refused as long as {}", unusable.getMessage());
        }
    }

    @Override
    protected void checkClient(List<X509Certificate> chain, Optional<SSLSession> handshake)
            throws CertificateException {
        if (clients == null) {
            return;
        }
        clients.checkClient(chain, handshake);
        requireAllowedName(chain.getFirst());
        if (rules.revocations().isPresent()) {
            requireNotRevoked(chain, rules.revocations().get());
            handshake.ifPresent(SSLSession::invalidate);
        }
    }

    @Override
    protected void checkServer(
            List<X509Certificate> chain, Optional<String> host, Optional<SSLSession> handshake)
            throws CertificateException {
        if (servers != null) {
            servers.checkServer(chain, host, handshake);
            requireAllowedName(chain.getFirst());
        }
    }

    private void requireAllowedName(X509Certificate leaf) throws CertificateException {
        List<String> names = rules.commonNames();
        if (!names.isEmpty() && !names.contains(ParsedCertificate.subjectOf(leaf).commonName())) {
            throw new CertificateException(
                    "the certificate's common name is not " + String.join(" or ", names));
        }
        List<String> hosts = rules.hostnames();
        if (!hosts.isEmpty() && hosts.stream().noneMatch(ParsedCertificate.of(leaf)::isFor)) {
            throw new CertificateException(
                    "the certificate is not for " + String.join(" or ", hosts));
        }
    }

    private static void requireNotRevoked(List<X509Certificate> chain, Path list)
            throws CertificateException {
        X509CRL revoked;
        try {
            revoked = new PemFile(list).revocations();
        } catch (IOException unusable) {
            throw new CertificateException(
                    "all clients are refused: " + unusable.getMessage(), unusable);
        }
        for (X509Certificate certificate : chain) {
            if (revoked.getRevokedCertificate(certificate.getSerialNumber()) != null) {
                throw new CertificateException(
                        "certificate serial %x revoked".formatted(certificate.getSerialNumber()));
            }
        }
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return clients == null ? new X509Certificate[0] : clients.getAcceptedIssuers();
    }
}
