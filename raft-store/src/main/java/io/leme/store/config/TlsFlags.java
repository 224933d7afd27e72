package io.leme.store.config;

import io.leme.store.config.PortTlsSettings.KeyFiles;
import io.leme.store.config.PortTlsSettings.Parameters;
import io.leme.store.tls.ClientCertificateRules;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Parses the TLS flags of one port. Those of the peer port have a prefix.
final class TlsFlags {
    private final FlagValues values;
    private final List<String> problems;
    private final String prefix;
    private final Parameters parameters;

    TlsFlags(FlagValues values, List<String> problems, String prefix, Parameters parameters) {
        this.values = values;
        this.problems = problems;
        this.prefix = prefix;
        this.parameters = parameters;
    }

    /// Returns empty if none of `urls` is https. Certificates without an https URL are an error.
    /// etcd only logs a warning, which can leave a port open that was meant to be secure.
    Optional<PortTlsSettings> settings(List<URI> urls) {
        Optional<Path> certificate = file("cert-file");
        Optional<Path> key = file("key-file");
        Optional<Path> authority = file("trusted-ca-file");
        boolean required = values.isOn(flag("client-cert-auth"));
        boolean secure = isSecure(urls);
        if (required && authority.isEmpty()) {
            problems.add("--" + prefix + "client-cert-auth needs --" + prefix + "trusted-ca-file");
        }
        if (!secure) {
            if (certificate.isPresent() || key.isPresent() || authority.isPresent()) {
                problems.add(
                        "--"
                                + prefix
                                + "cert-file, --"
                                + prefix
                                + "key-file or --"
                                + prefix
                                + "trusted-ca-file is given, but the URL is http: "
                                + urls);
            }
            warnUnusedRules(urls);
            return Optional.empty();
        }
        if (certificate.isEmpty() || key.isEmpty()) {
            problems.add(
                    "https URLs need --"
                            + prefix
                            + "cert-file and --"
                            + prefix
                            + "key-file: "
                            + urls);
            return Optional.empty();
        }
        if (!prefix.isEmpty() && authority.isEmpty()) {
            problems.add("https peer URLs need --peer-trusted-ca-file: peers show certificates");
        }
        return Optional.of(
                new PortTlsSettings(
                        certificate.get(),
                        key.get(),
                        authority,
                        clientRules(authority),
                        parameters,
                        outgoing()));
    }

    private Optional<KeyFiles> outgoing() {
        if (prefix.isEmpty()) {
            return Optional.empty();
        }
        Optional<Path> certificate = file("client-cert-file");
        Optional<Path> key = file("client-key-file");
        if (certificate.isPresent() != key.isPresent()) {
            problems.add("--peer-client-cert-file and --peer-client-key-file need each other");
        }
        return certificate.flatMap(first -> key.map(second -> new KeyFiles(first, second)));
    }

    /// Without TLS there are no client certificates, so rules for them have no effect.
    private void warnUnusedRules(List<URI> urls) {
        String port = prefix.isEmpty() ? "client-" : prefix;
        for (String rule : List.of("crl-file", "cert-allowed-cn", "cert-allowed-hostname")) {
            Flag.of(port + rule)
                    .ifPresent(flag -> values.warnNoEffect(flag, "the URL is http: " + urls));
        }
    }

    private ClientCertificateRules clientRules(Optional<Path> authority) {
        String port = prefix.isEmpty() ? "client-" : prefix;
        ClientCertificateRules rules =
                new ClientCertificateRules(
                        file(port + "crl-file", flag(port, "crl-file")),
                        prefix.isEmpty()
                                ? Optional.empty()
                                : values.given(Flag.PEER_CERT_ALLOWED_CN),
                        values.given(flag(port, "cert-allowed-hostname")));
        if (!rules.equals(ClientCertificateRules.NONE) && authority.isEmpty()) {
            problems.add(
                    "--"
                            + port
                            + "crl-file and --"
                            + port
                            + "cert-allowed-hostname need --"
                            + prefix
                            + "trusted-ca-file");
        }
        if (rules.commonName().isPresent() && rules.hostname().isPresent()) {
            problems.add(
                    "--peer-cert-allowed-cn and --peer-cert-allowed-hostname exclude each other");
        }
        return rules;
    }

    boolean isSecure(List<URI> urls) {
        return urls.stream().anyMatch(url -> new SocketUrl(url).isSecure());
    }

    private Optional<Path> file(String name) {
        return file(prefix + name, flag(name));
    }

    private Optional<Path> file(String spelling, Flag flag) {
        Optional<Path> path = values.path(flag);
        path.filter(file -> !Files.isReadable(file))
                .ifPresent(file -> problems.add("--" + spelling + ": cannot read file " + file));
        return path;
    }

    private Flag flag(String name) {
        return flag(prefix, name);
    }

    private static Flag flag(String port, String name) {
        return Flag.of(port + name).orElseThrow();
    }
}
