package io.leme.common.x509;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/// Reduces the six checks of a trust manager to two. The JDK adds no check of its own to those of
/// such a trust manager, also none of the host.
public abstract class HandshakeTrustManager extends X509ExtendedTrustManager {
    /// Grows when certificates that were accepted have to be checked again. May read files.
    public long generation() {
        return 0;
    }

    /// @param handshake empty for a check outside of one
    protected abstract void checkClient(List<X509Certificate> chain, Optional<SSLSession> handshake)
            throws CertificateException;

    /// @param host the name that the client has asked for (SNI), or else the host that it dialled;
    ///   empty only for a check without a connection
    protected abstract void checkServer(
            List<X509Certificate> chain, Optional<String> host, Optional<SSLSession> handshake)
            throws CertificateException;

    @Override
    public final void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        checkClient(List.of(chain), Optional.ofNullable(engine.getHandshakeSession()));
    }

    @Override
    public final void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
            throws CertificateException {
        checkClient(List.of(chain), handshakeOf(socket));
    }

    @Override
    public final void checkClientTrusted(X509Certificate[] chain, String type)
            throws CertificateException {
        checkClient(List.of(chain), Optional.empty());
    }

    @Override
    public final void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        Optional<SSLSession> handshake = Optional.ofNullable(engine.getHandshakeSession());
        checkServer(List.of(chain), Optional.of(host(handshake, engine.getPeerHost())), handshake);
    }

    @Override
    public final void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
            throws CertificateException {
        Optional<SSLSession> handshake = handshakeOf(socket);
        String dialled = handshake.map(SSLSession::getPeerHost).orElse(null);
        checkServer(List.of(chain), Optional.of(host(handshake, dialled)), handshake);
    }

    @Override
    public final void checkServerTrusted(X509Certificate[] chain, String type)
            throws CertificateException {
        checkServer(List.of(chain), Optional.empty(), Optional.empty());
    }

    /// An unknown host is the empty name, which no certificate is valid for.
    private static String host(Optional<SSLSession> handshake, @Nullable String dialled) {
        if (handshake.orElse(null) instanceof ExtendedSSLSession session) {
            for (SNIServerName name : session.getRequestedServerNames()) {
                if (name instanceof SNIHostName host) {
                    return host.getAsciiName();
                }
            }
        }
        return dialled == null ? "" : dialled;
    }

    private static Optional<SSLSession> handshakeOf(Socket socket) {
        return socket instanceof SSLSocket secure
                ? Optional.ofNullable(secure.getHandshakeSession())
                : Optional.empty();
    }
}
