package io.leme.store.config;

import io.leme.store.config.PortTlsSettings.KeyFiles;
import io.leme.store.config.PortTlsSettings.Parameters;
import io.leme.store.config.PortTlsSettings.Trust;
import io.leme.store.tls.ClientCertificateRules;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Parses the TLS flags of one port. Flags that protect nothing in their combination cause a
/// warning and no error, as in etcd.
///
/// @param generated the directory of a self-signed certificate
record TlsFlags(FlagValues values, Port port, Parameters parameters, Path generated) {
    static final Port CLIENT =
            new Port(
                    "--cert-file",
                    "--key-file",
                    "--auto-tls",
                    "--trusted-ca-file",
                    "--client-cert-auth",
                    "--client-crl-file",
                    "--client-cert-allowed-cn",
                    "--client-cert-allowed-hostname");
    static final Port PEER =
            new Port(
                    "--peer-cert-file",
                    "--peer-key-file",
                    "--peer-auto-tls",
                    "--peer-trusted-ca-file",
                    "--peer-client-cert-auth",
                    "--peer-crl-file",
                    "--peer-cert-allowed-cn",
                    "--peer-cert-allowed-hostname");

    /// The flags of a port.
    record Port(
            String certificate,
            String key,
            String auto,
            String authority,
            String required,
            String revocations,
            String commonNames,
            String hostnames) {}

    /// Returns empty if none of the URLs that the member listens on has TLS. A peer certificate is
    /// kept also then, for the peers whose URLs have changed to `https` already.
    Optional<PortTlsSettings> settings(List<URI> listen, List<URI> advertised) {
        if (listen.stream().noneMatch(url -> new SocketUrl(url).isSecure())) {
            String why = "the URL is http: " + listen;
            if (!canDialPeers()) {
                ignore(why, port.certificate, port.key, port.auto, port.authority, port.required);
                ignoreRules(why);
                return Optional.empty();
            }
            values.warn("peer certificates protect only connections to https peers: " + why);
        }
        Optional<Path> certificate = file(port.certificate);
        Optional<Path> key = file(port.key);
        if (certificate.isEmpty() && key.isEmpty() && values.isOn(port.auto)) {
            return Optional.of(selfSigned(Stream.concat(listen.stream(), advertised.stream())));
        }
        if (certificate.isEmpty() || key.isEmpty()) {
            values.problem(
                    "https URLs need %s and %s, or %s: %s"
                            .formatted(port.certificate, port.key, port.auto, listen));
            return Optional.empty();
        }
        ignore("a certificate is given", port.auto);
        Trust trust = trust();
        return Optional.of(
                new PortTlsSettings(
                        certificate.get(), key.get(), trust, rules(trust), parameters, outgoing()));
    }

    private boolean canDialPeers() {
        List<Optional<Path>> pair = List.of(values.path(port.certificate), values.path(port.key));
        boolean generates = values.isOn(port.auto) && pair.stream().allMatch(Optional::isEmpty);
        boolean readable =
                pair.stream().allMatch(file -> file.filter(Files::isReadable).isPresent());
        return port.equals(PEER) && (generates || readable);
    }

    private PortTlsSettings selfSigned(Stream<URI> urls) {
        String why = port.auto + " verifies no certificates";
        ignore(why, port.authority, port.required);
        ignoreRules(why);
        List<String> hosts =
                urls.map(url -> new SocketUrl(url).host())
                        .filter(host -> !host.isEmpty())
                        .distinct()
                        .toList();
        return new PortTlsSettings(
                generated.resolve("cert.pem"),
                generated.resolve("key.pem"),
                new Trust.SelfSigned(hosts, values.naturalOrDefault("--self-signed-cert-validity")),
                ClientCertificateRules.NONE,
                parameters,
                Optional.empty());
    }

    private Trust trust() {
        boolean required = values.isOn(port.required);
        Optional<Path> authority = file(port.authority);
        if (authority.isPresent()) {
            return new Trust.Authority(authority.get());
        }
        String without = "without " + port.authority;
        if (required) {
            values.warn(port.required, without + " admits certificates of the system's CAs");
        } else if (port.equals(PEER)) {
            values.warn(
                    without
                            + " anyone can connect as a peer, and peers need certificates of"
                            + " the system's CAs");
        }
        return new Trust.SystemAuthorities(required);
    }

    private ClientCertificateRules rules(Trust trust) {
        String why = "there is no " + port.authority;
        if (!trust.verifiesClients() && !port.equals(PEER)) {
            ignoreRules(why);
            return ClientCertificateRules.NONE;
        }
        if (!trust.verifiesClients()) {
            // The names still hold for the peers that the member dials.
            ignore(why, port.revocations);
        }
        ClientCertificateRules rules =
                new ClientCertificateRules(
                        values.path(port.revocations).filter(_ -> trust.verifiesClients()),
                        values.list(port.commonNames),
                        values.list(port.hostnames));
        if (!rules.commonNames().isEmpty() && !rules.hostnames().isEmpty()) {
            values.problem(
                    "%s and %s exclude each other".formatted(port.commonNames, port.hostnames));
        }
        return rules;
    }

    private Optional<KeyFiles> outgoing() {
        if (!port.equals(PEER)) {
            return Optional.empty();
        }
        Optional<Path> certificate = file("--peer-client-cert-file");
        Optional<Path> key = file("--peer-client-key-file");
        if (certificate.isPresent() != key.isPresent()) {
            values.problem("--peer-client-cert-file and --peer-client-key-file need each other");
        }
        return KeyFiles.of(certificate, key);
    }

    private void ignoreRules(String why) {
        ignore(why, port.revocations, port.commonNames, port.hostnames);
    }

    private void ignore(String why, String... flags) {
        for (String flag : flags) {
            values.warnNoEffect(flag, why);
        }
    }

    private Optional<Path> file(String flag) {
        Optional<Path> path = values.path(flag);
        if (path.isPresent() && !Files.isReadable(path.get())) {
            values.problem(flag + ": cannot read file " + path.get());
        }
        return path;
    }
}
