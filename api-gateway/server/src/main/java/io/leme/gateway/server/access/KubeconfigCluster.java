package io.leme.gateway.server.access;

import io.leme.machinery.pki.ClientTls;
import io.leme.machinery.pki.Identity;
import io.leme.machinery.pki.PemFiles;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/// The cluster of a kubeconfig: a server, and how it is verified.
///
/// @param server the URL without a name and a password, which are not sent and must not appear in
///   errors
/// @param authorities empty if the server is not to be verified
/// @param names that the server is asked for in place of its host
record KubeconfigCluster(
        String server, Optional<List<X509Certificate>> authorities, List<SNIServerName> names) {
    /// @param file the kubeconfig, to which paths are relative
    /// @param cluster receives the errors
    static KubeconfigCluster read(Path file, ConfigField cluster) {
        String server = server(cluster.at("server"));
        List<SNIServerName> names =
                server.startsWith("https:")
                        ? serverNames(cluster.at("tls-server-name"))
                        : List.of();
        return new KubeconfigCluster(server, authorities(file, cluster), names);
    }

    boolean isSecure() {
        return server.startsWith("https:");
    }

    /// @param identity the client certificate
    HttpClient.Builder client(Optional<Identity> identity)
            throws GeneralSecurityException, IOException {
        SSLContext tls =
                authorities.isPresent()
                        ? ClientTls.trusting(authorities.get(), identity)
                        : ClientTls.trustingAll(identity);
        SSLParameters parameters = tls.getDefaultSSLParameters();
        if (!names.isEmpty()) {
            parameters.setServerNames(names);
        }
        return HttpClient.newBuilder().sslContext(tls).sslParameters(parameters);
    }

    private static String server(ConfigField field) {
        String server = field.requiredText();
        try {
            var address = new URI(server);
            if (address.getHost() != null && server.matches("https?:.*")) {
                return address.getRawUserInfo() == null
                        ? server
                        : server.replace(address.getRawUserInfo() + "@", "");
            }
            if (field.hasText()) {
                field.invalidWithoutValue("must be an http or https URL");
            }
        } catch (URISyntaxException wrong) {
            field.invalidWithoutValue(wrong.getReason());
        }
        return "";
    }

    private static Optional<List<X509Certificate>> authorities(Path file, ConfigField cluster) {
        var authorities =
                KubeconfigUser.pem(file, cluster, "certificate-authority", PemFiles::certificates);
        ConfigField insecure = cluster.at("insecure-skip-tls-verify");
        if (!insecure.flag(false)) {
            return Optional.of(authorities.orElse(List.of()));
        }
        if (authorities.isPresent()) {
            insecure.forbidden("not allowed with a certificate authority");
        }
        return Optional.empty();
    }

    private static List<SNIServerName> serverNames(ConfigField name) {
        try {
            return name.hasText() ? List.of(new SNIHostName(name.text())) : List.of();
        } catch (IllegalArgumentException _) {
            name.invalid("must be a host name");
            return List.of();
        }
    }
}
