package io.leme.gateway.outbound;

import io.leme.common.tls.Identity;
import io.leme.machinery.pki.ClientTls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/// How connections are made. Only requests with equal options share them, so a new certificate or
/// authority takes effect with the next request.
///
/// @param authorities verify the server: none for those of the system, absent to verify nothing
/// @param identity the client certificate
/// @param serverName that the server has to prove; empty for the URL's host
/// @param address dialled in place of the URL's host and port; resolved unless there is `egress`
/// @param proxy used in place of those of the environment, and for every host
/// @param http2 false gives concurrent requests a connection each
/// @param egress carries every connection, in place of any other proxy
public record DialOptions(
        Optional<List<X509Certificate>> authorities,
        Optional<Identity> identity,
        String serverName,
        Optional<InetSocketAddress> address,
        Optional<HttpUrl> proxy,
        boolean http2,
        Optional<EgressProxy> egress) {
    public DialOptions(
            Optional<List<X509Certificate>> authorities,
            Optional<Identity> identity,
            String serverName,
            Optional<InetSocketAddress> address,
            Optional<HttpUrl> proxy,
            boolean http2) {
        this(authorities, identity, serverName, address, proxy, http2, Optional.empty());
    }

    /// @param authorities none for those of the system
    public static DialOptions trusting(List<X509Certificate> authorities) {
        return new DialOptions(
                Optional.of(authorities),
                Optional.empty(),
                "",
                Optional.empty(),
                Optional.empty(),
                true);
    }

    /// A new context, which like Go's resumes no session of another connection.
    public SSLContext tls() throws IOException {
        try {
            return ClientTls.of(authorities, identity);
        } catch (GeneralSecurityException e) {
            throw new IOException("tls: " + e.getMessage(), e);
        }
    }

    public DialOptions through(Optional<EgressProxy> selected) {
        return new DialOptions(authorities, identity, serverName, address, proxy, http2, selected);
    }

    DialOptions withoutAddress() {
        return new DialOptions(
                authorities, identity, serverName, Optional.empty(), proxy, http2, egress);
    }
}
