package io.leme.testbed.http;

import io.leme.common.pem.PemFile;
import io.leme.common.tls.Identity;
import io.leme.gateway.configfile.ConfigFileException;
import io.leme.gateway.kubeconfig.ClientKubeconfig;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.testbed.load.Target;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Address of an API server, and the credentials of a client.
///
/// @param name of the cluster, in the kubeconfig
/// @param url its path precedes that of each request
/// @param headers of each request, such as `authorization`, with names in lower case
public record ApiEndpoint(
        String name,
        URI url,
        ServerTrust trust,
        Optional<Identity> client,
        Map<String, String> headers) {
    private static final int DEFAULT_PORT = 443;

    /// @param authorities absent if the server is not verified; an empty list for the system's
    /// @param serverName expected in the certificate; empty for the host of the URL
    public record ServerTrust(Optional<List<X509Certificate>> authorities, String serverName) {}

    /// Reads the current context of a kubeconfig.
    public static ApiEndpoint read(Path kubeconfig) throws IOException {
        try {
            var config = ClientKubeconfig.read(List.of(kubeconfig), "");
            for (String other : List.of("exec", "auth-provider", "username")) {
                if (config.userHas(other)) {
                    throw new IllegalArgumentException("use a certificate or token, not " + other);
                }
            }
            var cluster = config.cluster();
            var user = config.credentials(Optional.empty());
            if (user.identity().get().isEmpty()
                    && (config.userHas("client-key") || config.userHas("client-key-data"))) {
                throw new IllegalArgumentException("a client key needs its certificate");
            }
            URI url = URI.create(cluster.server().toString());
            if (!"https".equals(url.getScheme()) || url.getHost() == null) {
                throw new IllegalArgumentException("an API server has an https URL, not " + url);
            }
            var trust = new ServerTrust(cluster.authorities(), cluster.serverName());
            return new ApiEndpoint(
                            config.clusterName(), url, trust, user.identity().get(), Map.of())
                    .with("authorization", user.authorization().value());
        } catch (ConfigFileException invalid) {
            throw new IOException(invalid.getMessage(), invalid);
        } catch (IllegalArgumentException invalid) {
            throw new IOException(kubeconfig + ": " + invalid.getMessage(), invalid);
        }
    }

    /// An endpoint without credentials.
    public static ApiEndpoint anonymous(URI url, Path authority) throws IOException {
        var trust = new ServerTrust(Optional.of(new PemFile(authority).certificates()), "");
        return new ApiEndpoint(url.getHost(), url, trust, Optional.empty(), Map.of());
    }

    /// An endpoint with the client certificate of the files, if they have one.
    public static ApiEndpoint of(URI url, Target.Tls files) throws IOException {
        Optional<Identity> client =
                files.certificate()
                        .map(certificate ->
                                new IdentityFiles(certificate, files.key().orElseThrow()).read());
        return new ApiEndpoint(
                url.getHost(), url, anonymous(url, files.trustedCa()).trust, client, Map.of());
    }

    public ApiEndpoint named(String otherName) {
        return new ApiEndpoint(otherName, url, trust, client, headers);
    }

    /// The same server, for the user of a bearer token.
    public ApiEndpoint withToken(String token) {
        return new ApiEndpoint(
                name, url, trust, Optional.empty(), Map.of("authorization", "Bearer " + token));
    }

    /// With one more header, unless its value is empty.
    public ApiEndpoint with(String header, String value) {
        Map<String, String> all = new HashMap<>(headers);
        all.put(header, value);
        return value.isEmpty() ? this : new ApiEndpoint(name, url, trust, client, Map.copyOf(all));
    }

    /// Opens one HTTP/2 connection.
    public ApiCaller connect() throws IOException, InterruptedException {
        return connect(HttpProtocol.HTTP_2, 1, 1);
    }

    /// @param slotsEach requests that a load has in flight on each connection
    public ApiCaller connect(HttpProtocol protocol, int connections, int slotsEach)
            throws IOException, InterruptedException {
        return ApiCaller.open(List.of(this), protocol, connections, slotsEach);
    }

    /// Whether `/readyz` succeeds.
    public boolean isReady() throws InterruptedException {
        try (ApiCaller caller = connect(HttpProtocol.HTTP_1_1, 1, 1)) {
            return caller.attempt(OutgoingRequest.get("/readyz"), ApiCaller.PATIENCE).succeeded();
        } catch (IOException _) {
            return false;
        }
    }

    SslContext tls(HttpProtocol protocol) throws IOException {
        var builder =
                SslContextBuilder.forClient().applicationProtocolConfig(protocol.negotiation());
        if (trust.authorities().isEmpty()) {
            builder.trustManager(InsecureTrustManagerFactory.INSTANCE)
                    .endpointIdentificationAlgorithm(null);
        } else if (!trust.authorities().get().isEmpty()) {
            builder.trustManager(trust.authorities().get());
        }
        client.ifPresent(own -> builder.keyManager(own.key(), own.chain()));
        return builder.build();
    }

    /// Without the brackets of an IPv6 address.
    String host() {
        return url.getHost().replace("[", "").replace("]", "");
    }

    String serverName() {
        return trust.serverName().isEmpty() ? host() : trust.serverName();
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
}
