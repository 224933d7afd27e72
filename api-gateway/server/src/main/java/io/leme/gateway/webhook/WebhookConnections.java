package io.leme.gateway.webhook;

import io.leme.machinery.pki.ClientTls;
import io.leme.machinery.pki.Identity;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/// The HTTP clients of all webhooks: one for each `caBundle`, service and client certificate,
/// because these are fixed in a client. Those that were not used for the longest time are closed
/// when there are more than [#MAX_CLIENTS].
///
/// Thread-safe.
public final class WebhookConnections {
    static final int MAX_CLIENTS = 128;

    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(30);
    private static final float LOAD = 0.75f;

    private final ServiceResolver services;
    private final WebhookCredentials credentials;
    private final Map<Key, HttpClient> clients = new LinkedHashMap<>(MAX_CLIENTS, LOAD, true);

    /// @param caBundle empty to verify no server
    private record Key(
            Optional<String> caBundle,
            Optional<ServiceReference> service,
            Optional<Identity> identity) {}

    /// For webhooks that get no credentials.
    public WebhookConnections(ServiceResolver services) {
        this(services, WebhookCredentials.NONE);
    }

    public WebhookConnections(ServiceResolver services, WebhookCredentials credentials) {
        this.services = services;
        this.credentials = credentials;
    }

    /// The credentials for a URL. They are sent over TLS only.
    WebhookUser user(String url) {
        try {
            URI target = URI.create(url);
            return "https".equals(target.getScheme()) && target.getHost() != null
                    ? credentials.of(target.getHost(), target.getPort())
                    : WebhookUser.ANONYMOUS;
        } catch (IllegalArgumentException _) {
            return WebhookUser.ANONYMOUS;
        }
    }

    ServiceResolver services() {
        return services;
    }

    /// @param caBundle PEM in base64; if it is empty, the platform's trust store verifies servers
    /// @param service empty for webhooks with a URL
    HttpClient client(
            String caBundle, Optional<ServiceReference> service, Optional<Identity> identity)
            throws GeneralSecurityException, IOException {
        return client(new Key(Optional.of(caBundle), service, identity));
    }

    /// For a program on this machine, which can't have the key that a chart has made for its pods.
    HttpClient unverifiedClient(ServiceReference service, Optional<Identity> identity)
            throws GeneralSecurityException, IOException {
        return client(new Key(Optional.empty(), Optional.of(service), identity));
    }

    private synchronized HttpClient client(Key key) throws GeneralSecurityException, IOException {
        HttpClient known = clients.get(key);
        if (known != null) {
            return known;
        }

        SSLContext tls =
                key.caBundle().isEmpty()
                        ? ClientTls.trustingAll(key.identity())
                        : ClientTls.trusting(
                                ClientTls.bundle(
                                        Base64.getMimeDecoder().decode(key.caBundle().get())),
                                key.identity());
        // As in kube-apiserver, concurrent calls of a service have a connection each, so that they
        // are spread over its pods.
        HttpClient made =
                key.service()
                        .map(each -> each.client(tls).version(HttpClient.Version.HTTP_1_1))
                        .orElseGet(() -> HttpClient.newBuilder().sslContext(tls))
                        .connectTimeout(CONNECT_LIMIT)
                        .build();
        clients.put(key, made);
        if (clients.size() > MAX_CLIENTS) {
            // Its requests in progress end properly: the client closes itself when nobody holds it.
            clients.remove(clients.keySet().iterator().next());
        }
        return made;
    }
}
