package io.leme.gateway.kubeconfig;

import io.leme.gateway.configfile.ConfigField;
import io.leme.gateway.outbound.HttpUrl;
import io.leme.machinery.pki.PemFiles;
import java.net.IDN;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/// The cluster of a kubeconfig: a server, and how it is verified.
///
/// @param address empty if it is wrong
/// @param authorities empty if the server is not to be verified
/// @param serverName that the server is asked for in place of its host; may be empty
public record KubeconfigCluster(
        Optional<HttpUrl> address, Optional<List<X509Certificate>> authorities, String serverName) {
    /// @param cluster receives the errors
    static KubeconfigCluster read(ConfigField cluster) {
        cluster.at("server").requiredText();
        Optional<HttpUrl> address = cluster.at("server").parsed(HttpUrl::parse);
        String name =
                address.filter(url -> url.isSecure() && cluster.at("tls-server-name").isPresent())
                        .map(_ -> serverName(cluster.at("tls-server-name")))
                        .orElse("");
        return new KubeconfigCluster(address, authorities(cluster), name);
    }

    /// Of a valid cluster.
    public HttpUrl server() {
        return address.orElseThrow();
    }

    boolean isSecure() {
        return address.filter(HttpUrl::isSecure).isPresent();
    }

    private static Optional<List<X509Certificate>> authorities(ConfigField cluster) {
        var authorities =
                KubeconfigUser.pem(cluster, "certificate-authority", PemFiles::certificates);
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
