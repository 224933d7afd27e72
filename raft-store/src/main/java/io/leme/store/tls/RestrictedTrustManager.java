package io.leme.store.tls;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Trusts certificates of an authority. Those of clients also have to satisfy
/// [ClientCertificateRules]; those of servers that this process connects to do not. Where etcd
/// verifies no certificates of clients or of servers, all of them are trusted.
///
/// The list of revoked certificates is read at each handshake, as in etcd. Java does not check a
/// client that resumes a session, so with such a list no session can be resumed.
public final class RestrictedTrustManager extends X509ExtendedTrustManager {
    private static final Logger LOG = LoggerFactory.getLogger(RestrictedTrustManager.class);

    /// Null where every certificate is trusted.
    private final @Nullable X509ExtendedTrustManager clients;

    private final @Nullable X509ExtendedTrustManager servers;
    private final ClientCertificateRules rules;

    private RestrictedTrustManager(
            @Nullable X509ExtendedTrustManager clients,
            @Nullable X509ExtendedTrustManager servers,
            ClientCertificateRules rules) {
        this.clients = clients;
        this.servers = servers;
        this.rules = rules;
    }

    /// @throws IOException when the file of the authority cannot be used
    public static RestrictedTrustManager of(Path authority, ClientCertificateRules rules)
            throws IOException {
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            int number = 0;
            for (X509Certificate certificate : new PemFile(authority).certificates()) {
                store.setCertificateEntry("authority-" + number++, certificate);
            }
            X509ExtendedTrustManager certified = certifiedBy(store);
            checkRevocations(rules);
            return new RestrictedTrustManager(certified, certified, rules);
        } catch (GeneralSecurityException unusable) {
            throw new UnusablePemException(
                    authority + " cannot be used: " + unusable.getMessage(), unusable);
        }
    }

    /// Trusts the authorities of the Java runtime.
    public static RestrictedTrustManager ofSystem(
            boolean verifiesClients, ClientCertificateRules rules) throws IOException {
        try {
            X509ExtendedTrustManager certified = certifiedBy(null);
            checkRevocations(rules);
            return new RestrictedTrustManager(verifiesClients ? certified : null, certified, rules);
        } catch (GeneralSecurityException unusable) {
            throw new UnusablePemException(
                    "the system's CAs cannot be used: " + unusable.getMessage(), unusable);
        }
    }

    /// Verifies nothing, as etcd with `--peer-auto-tls`.
    public static RestrictedTrustManager ofEverybody() {
        return new RestrictedTrustManager(null, null, ClientCertificateRules.NONE);
    }

    private static X509ExtendedTrustManager certifiedBy(@Nullable KeyStore authorities)
            throws GeneralSecurityException {
        TrustManagerFactory factory =
                TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(authorities);
        for (TrustManager manager : factory.getTrustManagers()) {
            if (manager instanceof X509ExtendedTrustManager certified) {
                return certified;
            }
        }
        throw new IllegalStateException("every Java has a trust manager for X.509");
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

    private void checkRules(X509Certificate[] chain) throws CertificateException {
        if (rules.revocations().isPresent()) {
            requireNotRevoked(chain, rules.revocations().get());
        }
        List<String> names = rules.commonNames();
        if (!names.isEmpty()
                && CertificateNames.commonName(chain[0]).filter(names::contains).isEmpty()) {
            throw new CertificateException(
                    "the certificate's common name is not " + String.join(" or ", names));
        }
        List<String> hosts = rules.hostnames();
        if (!hosts.isEmpty()
                && hosts.stream().noneMatch(host -> CertificateNames.isFor(chain[0], host))) {
            throw new CertificateException(
                    "the certificate is not for " + String.join(" or ", hosts));
        }
    }

    private static void requireNotRevoked(X509Certificate[] chain, Path list)
            throws CertificateException {
        X509CRL revoked;
        try {
            revoked = new PemFile(list).revocations();
        } catch (IOException unusable) {
            throw new CertificateException("nobody is let in: " + unusable.getMessage(), unusable);
        }
        for (X509Certificate certificate : chain) {
            if (revoked.getRevokedCertificate(certificate.getSerialNumber()) != null) {
                throw new CertificateException(
                        "certificate serial %x revoked".formatted(certificate.getSerialNumber()));
            }
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        if (clients != null) {
            clients.checkClientTrusted(chain, authType, engine);
        }
        checkRules(chain);
        if (rules.revocations().isPresent()) {
            engine.getHandshakeSession().invalidate();
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        if (clients != null) {
            clients.checkClientTrusted(chain, authType, socket);
        }
        checkRules(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType)
            throws CertificateException {
        if (clients != null) {
            clients.checkClientTrusted(chain, authType);
        }
        checkRules(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        if (servers == null) {
            return;
        }
        String host = engine.getPeerHost();
        if (host == null || !host.contains("_")) {
            servers.checkServerTrusted(chain, authType, engine);
            return;
        }
        // The JDK refuses every certificate for a name with an underscore, which etcd accepts.
        servers.checkServerTrusted(chain, authType);
        if (!CertificateNames.isFor(chain[0], host)) {
            throw new CertificateException("the certificate is not for " + host);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        if (servers != null) {
            servers.checkServerTrusted(chain, authType, socket);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType)
            throws CertificateException {
        if (servers != null) {
            servers.checkServerTrusted(chain, authType);
        }
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return clients == null ? new X509Certificate[0] : clients.getAcceptedIssuers();
    }
}
