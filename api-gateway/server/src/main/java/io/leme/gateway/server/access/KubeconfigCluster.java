package io.leme.gateway.server.access;

import io.leme.gateway.outbound.HttpUrl;
import io.leme.machinery.pki.ClientTls;
import io.leme.machinery.pki.Identity;
import io.leme.machinery.pki.PemFiles;
import java.io.IOException;
import java.net.IDN;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/// The cluster of a kubeconfig: a server, and how it is verified.
///
/// @param address empty if it is wrong
/// @param authorities empty if the server is not to be verified
/// @param serverName that the server is asked for in place of its host; may be empty
record KubeconfigCluster(
        Optional<HttpUrl> address, Optional<List<X509Certificate>> authorities, String serverName) {
    /// @param file the kubeconfig, to which paths are relative
    /// @param cluster receives the errors
    static KubeconfigCluster read(Path file, ConfigField cluster) {
        cluster.at("server").requiredText();
        Optional<HttpUrl> address = url(cluster.at("server"), HttpUrl::parse);
        String name =
                address.filter(HttpUrl::isSecure)
                        .map(_ -> serverName(cluster.at("tls-server-name")))
                        .orElse("");
        return new KubeconfigCluster(address, authorities(file, cluster), name);
    }

    /// Of a valid cluster.
    HttpUrl server() {
        return address.orElseThrow();
    }

    boolean isSecure() {
        return address.filter(HttpUrl::isSecure).isPresent();
    }

    /// For the commands of the terminal.
    ///
    /// @param identity the client certificate
    /// @throws IllegalArgumentException if the JDK refuses the name of the server
    HttpClient.Builder client(Optional<Identity> identity)
            throws GeneralSecurityException, IOException {
        SSLContext tls = ClientTls.of(authorities, identity);
        SSLParameters parameters = tls.getDefaultSSLParameters();
        if (!serverName.isEmpty()) {
            parameters.setServerNames(List.of(new SNIHostName(serverName)));
        }
        return HttpClient.newBuilder().sslContext(tls).sslParameters(parameters);
    }

    /// An error does not quote the field, which may have a password.
    static Optional<HttpUrl> url(ConfigField field, Function<String, HttpUrl> parser) {
        try {
            return field.hasText() ? Optional.of(parser.apply(field.text())) : Optional.empty();
        } catch (IllegalArgumentException wrong) {
            field.invalidWithoutValue(String.valueOf(wrong.getMessage()));
            return Optional.empty();
        }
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

    private static String serverName(ConfigField field) {
        String name = field.text().replaceFirst("\\.$", "");
        try {
            // Go takes underscores and the colons of an address, which the JDK's rules refuse.
            var _ = IDN.toASCII(name.replaceAll("[_:]", "x"), IDN.USE_STD3_ASCII_RULES);
            return IDN.toASCII(name);
        } catch (IllegalArgumentException _) {
            field.invalid("must be a host name");
            return "";
        }
    }
}
