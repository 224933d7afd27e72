package io.leme.store.rpc.call;

import io.grpc.Attributes;
import io.grpc.ServerCall;
import io.leme.common.x509.ParsedCertificate;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.SslHandler;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/// Reads the common name from the certificate that a client has presented.
public final class CommonName {
    private static final Attributes.Key<String> ATTRIBUTE = Attributes.Key.create("common name");

    private CommonName() {}

    /// Adds the name to the attributes of a connection, so that its calls need not parse the
    /// certificate.
    public static void addTo(Attributes.Builder connection, SSLSession session) {
        of(session).ifPresent(name -> connection.set(ATTRIBUTE, name));
    }

    /// Empty without TLS, without a certificate, and for a certificate without a common name.
    public static Optional<String> of(ChannelPipeline connection) {
        return Optional.ofNullable(connection.get(SslHandler.class))
                .flatMap(tls -> of(tls.engine().getSession()));
    }

    /// Empty without TLS, without a certificate, and for a certificate without a common name.
    public static Optional<String> of(ServerCall<?, ?> call) {
        return Optional.ofNullable(call.getAttributes().get(ATTRIBUTE));
    }

    private static Optional<String> of(SSLSession session) {
        try {
            Certificate[] chain = session.getPeerCertificates();
            return chain.length > 0 && chain[0] instanceof X509Certificate certificate
                    ? of(certificate)
                    : Optional.empty();
        } catch (SSLPeerUnverifiedException noCertificate) {
            return Optional.empty();
        }
    }

    /// The last one of several, as in etcd.
    public static Optional<String> of(X509Certificate certificate) {
        try {
            return Optional.of(ParsedCertificate.subjectOf(certificate).commonName())
                    .filter(name -> !name.isEmpty());
        } catch (CertificateException malformed) {
            return Optional.empty();
        }
    }
}
