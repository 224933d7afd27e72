package io.leme.bench.http;

import java.net.URI;
import java.util.Optional;

/// Address of an API server, and the credentials of a client.
///
/// @param name of the cluster, in the kubeconfig
/// @param url begins with `https`; its path precedes that of each request
/// @param token bearer token
public record ApiEndpoint(
        String name,
        URI url,
        ServerTrust trust,
        Optional<Certificate> client,
        Optional<String> token) {
    private static final int DEFAULT_PORT = 443;

    /// The requirements on the server's certificate.
    ///
    /// @param authorities PEM text of its issuers; empty for those of the platform
    /// @param serverName in the certificate
    /// @param insecure whether any certificate is accepted
    public record ServerTrust(Optional<String> authorities, String serverName, boolean insecure) {}

    /// PEM texts of a client certificate and its key.
    public record Certificate(String chain, String key) {}

    public ApiEndpoint {
        if (!"https".equals(url.getScheme()) || url.getHost() == null) {
            throw new IllegalArgumentException("an API server has an https URL, not " + url);
        }
    }

    public ApiEndpoint named(String otherName) {
        return new ApiEndpoint(otherName, url, trust, client, token);
    }

    String host() {
        return withoutBrackets(url.getHost());
    }

    int port() {
        return url.getPort() < 0 ? DEFAULT_PORT : url.getPort();
    }

    /// Path of a request, behind that of the URL.
    String path(String path) {
        String prefix = url.getRawPath();
        return prefix.endsWith("/")
                ? prefix.substring(0, prefix.length() - 1) + path
                : prefix + path;
    }

    /// The host of a URL, which has brackets around IPv6 addresses.
    static String withoutBrackets(String host) {
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }
}
