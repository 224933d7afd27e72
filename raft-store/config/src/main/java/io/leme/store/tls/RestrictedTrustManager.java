package io.leme.store.tls;

import io.leme.common.file.ReloadedFile;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Trusts the clients and servers whose certificates are of an authority and satisfy
/// [ClientCertificateRules]. Where etcd verifies no certificates of clients or of servers, all of
/// them are trusted.
///
/// Each handshake uses the current files of authorities and of revoked certificates. Java checks no
/// certificate when a session is resumed, so with such a file no client can resume one.
public final class RestrictedTrustManager extends HandshakeTrustManager {
    private static final Logger LOG = LoggerFactory.getLogger(RestrictedTrustManager.class);

    /// Null where every certificate is trusted.
    private final @Nullable ChainTrustManager clients;

    private final @Nullable ChainTrustManager servers;
    private final ClientCertificateRules rules;
    private final List<ReloadedFile<?>> files;

    private RestrictedTrustManager(
            @Nullable ChainTrustManager clients,
            @Nullable ChainTrustManager servers,
            ClientCertificateRules rules,
            List<ReloadedFile<?>> files) {
        this.clients = clients;
        this.servers = servers;
        this.rules = rules;
        this.files = List.copyOf(files);
    }

    /// @throws IOException when the file of the authority cannot be used
    public static RestrictedTrustManager of(Path authority, ClientCertificateRules rules)
            throws IOException {
        ReloadedFile<ChainVerifier> verifier =
                ReloadedFile.of(
                        previous ->
                                new ChainVerifier(
                                        (previous.isEmpty()
                                                        ? new PemFile(authority)
                                                        : PemFile.complete(authority))
                                                .certificates()),
                        authority);
        var chains = new ChainTrustManager(verifier::latest);
        List<ReloadedFile<?>> files = new ArrayList<>(revocationFiles(rules));
        files.add(verifier);
        return new RestrictedTrustManager(chains, chains, rules, files);
    }

    /// Trusts the authorities of the Java runtime.
    public static RestrictedTrustManager ofSystem(
            boolean verifiesClients, ClientCertificateRules rules) throws IOException {
        try {
            var chains = new ChainTrustManager(ChainVerifier.ofPlatform());
            return new RestrictedTrustManager(
                    verifiesClients ? chains : null, chains, rules, revocationFiles(rules));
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
        return new RestrictedTrustManager(null, null, ClientCertificateRules.NONE, List.of());
    }

    /// Only notices usable changes. A handshake reads the list itself, as in etcd, because it has
    /// to fail while that is unusable.
    private static List<ReloadedFile<?>> revocationFiles(ClientCertificateRules rules)
            throws IOException {
        if (rules.revocations().isEmpty()) {
            return List.of();
        }
        Path list = rules.revocations().get();
        return List.of(
                ReloadedFile.<Optional<X509CRL>, IOException>of(
                        previous -> readRevocations(list, previous.isEmpty()), list));
    }

    private static Optional<X509CRL> readRevocations(Path list, boolean atStart)
            throws IOException {
        try {
            return Optional.of(PemFile.complete(list).revocations());
        } catch (IOException unusable) {
            if (!atStart) {
                throw unusable;
            }
            // The member starts, as etcd does, because the list may be written later.
            LOG.warn("all certificates are refused as long as {}", unusable.getMessage());
            return Optional.empty();
        }
    }

    @Override
    public long generation() {
        return files.stream().mapToLong(ReloadedFile::reloads).sum();
    }

    @Override
    protected void checkClient(List<X509Certificate> chain, Optional<SSLSession> handshake)
            throws CertificateException {
        if (clients != null) {
            clients.checkClient(chain, handshake);
            applyRules(chain, handshake);
        }
    }

    @Override
    protected void checkServer(
            List<X509Certificate> chain, Optional<String> host, Optional<SSLSession> handshake)
            throws CertificateException {
        if (servers != null) {
            servers.checkServer(chain, host, handshake);
            applyRules(chain, handshake);
        }
    }

    private void applyRules(List<X509Certificate> chain, Optional<SSLSession> handshake)
            throws CertificateException {
        requireAllowedName(chain.getFirst());
        if (rules.revocations().isPresent()) {
            requireNotRevoked(chain, rules.revocations().get());
        }
        if (!files.isEmpty()) {
            handshake.ifPresent(SSLSession::invalidate);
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
            revoked = PemFile.complete(list).revocations();
        } catch (IOException unusable) {
            throw new CertificateException(
                    "all certificates are refused: " + unusable.getMessage(), unusable);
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
