package io.leme.machinery.pki;

import io.leme.common.file.ReloadedFile;
import io.leme.common.tls.Identity;
import io.leme.common.tls.IdentityKeyManager;
import io.leme.common.x509.ChainTrustManager;
import io.leme.common.x509.ChainVerifier;
import io.leme.common.x509.HandshakeTrustManager;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/// Creates TLS contexts for connections to external servers.
public final class ClientTls {
    private ClientTls() {}

    /// Verifies servers as Go does. The name that a server must have is the one that the connection
    /// asks for (SNI), or else its host.
    ///
    /// @param authorities verify the server; none for those of the platform
    /// @param identity is shown to servers that ask for it
    public static SSLContext trusting(
            Collection<? extends Certificate> authorities, Optional<Identity> identity)
            throws GeneralSecurityException, IOException {
        List<X509Certificate> trusted =
                authorities.stream().map(X509Certificate.class::cast).toList();
        return of(Optional.of(trusted), identity);
    }

    /// Verifies servers as [#of] does.
    public static X509ExtendedTrustManager trustManager(
            Optional<List<X509Certificate>> authorities) {
        if (authorities.isEmpty()) {
            return new TrustAll();
        }
        List<X509Certificate> trusted = authorities.get();
        return new ChainTrustManager(
                trusted.isEmpty() ? SystemAuthorities.verifier() : new ChainVerifier(trusted));
    }

    /// Verifies servers as [#trusting] does, with the authorities that a file has at each
    /// handshake.
    ///
    /// @param authorities empty for those of the platform
    /// @throws PkiException if they can't be read now
    public static X509ExtendedTrustManager trustManager(
            Optional<Path> authorities, InstantSource clock) {
        if (authorities.isPresent()) {
            Path file = authorities.get();
            ReloadedFile<ChainVerifier> verifier =
                    ReloadedFile.of(_ -> new ChainVerifier(PemFiles.certificates(file)), file);
            return new ChainTrustManager(verifier::latest, clock);
        }
        return new ChainTrustManager(SystemAuthorities::verifier, clock);
    }

    /// [#trusting] if there are `authorities`, even an empty list, else [#trustingAll].
    public static SSLContext of(
            Optional<List<X509Certificate>> authorities, Optional<Identity> identity)
            throws GeneralSecurityException, IOException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                identity.stream().map(IdentityKeyManager::new).toArray(KeyManager[]::new),
                new TrustManager[] {trustManager(authorities)},
                null);
        return context;
    }

    /// Reads the `caBundle` of an object. As in Kubernetes, what is no certificate is skipped.
    ///
    /// @return nothing for an empty bundle
    /// @throws CertificateException if any other has no certificate
    public static List<X509Certificate> bundle(byte[] pem) throws CertificateException {
        List<X509Certificate> found = PemFiles.readableCertificates(pem);
        if (found.isEmpty() && pem.length > 0) {
            throw new CertificateException("there is no certificate in it");
        }
        return found;
    }

    /// A context that verifies no server.
    public static SSLContext trustingAll(Optional<Identity> identity)
            throws GeneralSecurityException, IOException {
        return of(Optional.empty(), identity);
    }

    private static final class TrustAll extends HandshakeTrustManager {
        @Override
        protected void checkClient(List<X509Certificate> chain, Optional<SSLSession> handshake) {}

        @Override
        protected void checkServer(
                List<X509Certificate> chain,
                Optional<String> host,
                Optional<SSLSession> handshake) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }

    /// The URL with the address of its host, if that is known. Only then does the JDK's HTTP client
    /// ask for the server name of its `SSLParameters`.
    public static URI byAddress(URI url) {
        try {
            String address = InetAddress.getByName(url.getHost()).getHostAddress();
            var server = new URI(url.getScheme(), null, address, url.getPort(), null, null, null);
            return URI.create(url.toString().replaceFirst("^[^/]*//[^/]*", server.toString()));
        } catch (UnknownHostException | URISyntaxException _) {
            return url;
        }
    }
}
