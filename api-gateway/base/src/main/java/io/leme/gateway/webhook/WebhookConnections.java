package io.leme.gateway.webhook;

import io.leme.gateway.outbound.HttpUrl;
import io.leme.gateway.outbound.OutboundClient;

/// The HTTP client, service resolver and credentials that admission and conversion webhooks share.
///
/// Thread-safe.
public record WebhookConnections(
        OutboundClient client, ServiceResolver services, WebhookCredentials credentials) {

    /// For webhooks that get no credentials.
    public WebhookConnections(ServiceResolver services) {
        this(services, WebhookCredentials.NONE);
    }

    public WebhookConnections(ServiceResolver services, WebhookCredentials credentials) {
        this(new OutboundClient(), services, credentials);
    }

    /// The credentials for a URL. They are sent over TLS only.
    WebhookUser user(HttpUrl url) {
        return url.isSecure()
                ? credentials.of(url.bracketedHost(), url.port())
                : WebhookUser.ANONYMOUS;
    }
}
