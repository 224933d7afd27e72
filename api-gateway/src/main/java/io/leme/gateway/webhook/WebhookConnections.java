package io.leme.gateway.webhook;

import io.leme.gateway.pki.ClientTls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.http.HttpClient;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/// The HTTP clients of all webhooks: one for each `caBundle`, because the authorities that a client
/// trusts are fixed. Those that were not used for the longest time are closed when there are more
/// than [#MAX_CLIENTS].
///
/// Thread-safe.
public final class WebhookConnections {
    static final int MAX_CLIENTS = 64;

    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(30);
    private static final float LOAD = 0.75f;

    private final Map<String, HttpClient> clients = new LinkedHashMap<>(MAX_CLIENTS, LOAD, true);

    /// @param caBundle PEM in base64; if it is empty, the platform's trust store verifies servers
    synchronized HttpClient trusting(String caBundle) throws GeneralSecurityException, IOException {
        HttpClient known = clients.get(caBundle);
        if (known != null) {
            return known;
        }
        HttpClient.Builder builder = HttpClient.newBuilder().connectTimeout(CONNECT_LIMIT);
        if (!caBundle.isEmpty()) {
            builder.sslContext(context(Base64.getMimeDecoder().decode(caBundle)));
        }
        HttpClient made = builder.build();
        clients.put(caBundle, made);
        if (clients.size() > MAX_CLIENTS) {
            // Its requests in progress end properly: the client closes itself when nobody holds it.
            clients.remove(clients.keySet().iterator().next());
        }
        return made;
    }

    private static SSLContext context(byte[] authorities)
            throws GeneralSecurityException, IOException {
        var source = new ByteArrayInputStream(authorities);
        var trusted = CertificateFactory.getInstance("X.509").generateCertificates(source);
        if (trusted.isEmpty()) {
            throw new CertificateException("there is no certificate in it");
        }
        return ClientTls.trusting(trusted, Optional.empty());
    }
}
