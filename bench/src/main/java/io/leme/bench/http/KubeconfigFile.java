package io.leme.bench.http;

import io.leme.common.tls.Identity;
import io.leme.gateway.configfile.ConfigFileException;
import io.leme.gateway.kubeconfig.ClientKubeconfig;
import io.leme.gateway.kubeconfig.KubeconfigCluster;
import io.leme.gateway.webhook.WebhookUser;
import io.leme.machinery.pki.PemFiles;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Converts the current context of a kubeconfig to an [ApiEndpoint].
public final class KubeconfigFile {
    /// Credentials that need another program or protocol.
    private static final List<String> UNSUPPORTED_CREDENTIALS =
            List.of("exec", "auth-provider", "username");

    private KubeconfigFile() {}

    /// @throws IOException if the file or one that it names can't be read, or lacks something
    public static ApiEndpoint read(Path file) throws IOException {
        try {
            return endpoint(ClientKubeconfig.read(List.of(file), ""));
        } catch (ConfigFileException invalid) {
            throw new IOException(invalid.getMessage(), invalid);
        } catch (IllegalArgumentException invalid) {
            throw new IOException(file + ": " + invalid.getMessage(), invalid);
        }
    }

    private static ApiEndpoint endpoint(ClientKubeconfig config) throws IOException {
        for (String credentials : UNSUPPORTED_CREDENTIALS) {
            if (config.userHas(credentials)) {
                throw new IllegalArgumentException(
                        "only client certificates and tokens are supported, not " + credentials);
            }
        }
        KubeconfigCluster cluster = config.cluster();
        WebhookUser user = config.credentials(Optional.empty());
        Optional<Identity> client = user.identity().get();
        if (client.isEmpty()
                && (config.userHas("client-key") || config.userHas("client-key-data"))) {
            throw new IllegalArgumentException("a client key needs its certificate");
        }
        String token = user.authorization().value().replaceFirst("^Bearer ", "");
        var trust =
                new ApiEndpoint.ServerTrust(
                        cluster.authorities()
                                .map(KubeconfigFile::pem)
                                .filter(pem -> !pem.isEmpty()),
                        cluster.serverName().isEmpty()
                                ? cluster.server().host()
                                : cluster.serverName(),
                        cluster.authorities().isEmpty());
        return new ApiEndpoint(
                config.clusterName(),
                URI.create(cluster.server().toString()),
                trust,
                client.map(own ->
                        new ApiEndpoint.Certificate(pem(own.chain()), PemFiles.text(own.key()))),
                Optional.of(token).filter(text -> !text.isEmpty()));
    }

    private static String pem(List<X509Certificate> certificates) {
        return certificates.stream().map(PemFiles::text).collect(Collectors.joining());
    }
}
