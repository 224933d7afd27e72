package io.leme.launcher.flag;

import io.leme.common.cli.CommandLine;
import io.leme.gateway.config.ApiSettings;
import io.leme.gateway.config.HistoryRetention;
import io.leme.gateway.config.KubeletSettings;
import io.leme.gateway.config.SniCertificate;
import io.leme.gateway.config.StoreAccess;
import io.leme.machinery.pki.IdentityFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Reads the flags of `leme gateway` into its settings. `leme up` has them too.
final class GatewayOptions {
    private static final int DEBUG_VERBOSITY = 4;

    private static final String LOOPBACK = "127.0.0.1";

    private GatewayOptions() {}

    static GatewaySettings settings(CommandLine line) {
        StoreAccess store = StoreOptions.access(line);
        ApiSettings api = ApiOptions.settings(line);
        String host = host(line, api.advertisedAddress());
        return settings(line, host, store, Optional.empty(), api, HistoryOptions.ofGateway(line));
    }

    /// `leme up` uses configured keys beside the generated ones, on which its machines depend.
    ///
    /// @param upData empty for a separate gateway
    static GatewaySettings settings(
            CommandLine line,
            String host,
            StoreAccess store,
            Optional<UpDataDirectory> upData,
            ApiSettings api,
            HistoryRetention history) {
        boolean up = upData.isPresent();
        int port = FlagChecks.port(line, "--secure-port");
        Optional<IdentityFiles> identity = identity(line);
        var beside = identity.filter(_ -> up).map(files -> new SniCertificate(files, List.of()));
        Path data = upData.map(UpDataDirectory::root).orElseGet(() -> dataDirectory(line));
        Optional<Path> index =
                Optional.of(data.resolve(UpDataDirectory.INDEX))
                        .filter(_ -> !up || !UpDataDirectory.isUnused(line));
        return new GatewaySettings(
                host,
                port,
                store,
                identity,
                identity.isPresent() ? Optional.empty() : directory(line),
                TlsOptions.alternativeNames(line),
                FlagChecks.file(line, "--client-ca-file"),
                FlagChecks.file(line, "--token-auth-file"),
                up ? Optional.empty() : TokenOptions.keys(line),
                FrontProxyOptions.settings(line),
                data,
                ApiOptions.controllers(line),
                api,
                kubelets(line, up),
                StoreOptions.storage(line, history, index),
                RequestOptions.settings(line, beside.stream().toList()),
                AuditOptions.settings(
                        line,
                        upData.filter(_ -> !UpDataDirectory.isUnused(line))
                                .map(UpDataDirectory::auditLog)),
                line.number("--v") >= DEBUG_VERBOSITY,
                line.warnings());
    }

    private static Path dataDirectory(CommandLine line) {
        return line.path("--data-dir")
                .or(() -> directory(line).map(CertificateDirectory::root))
                .orElse(Path.of("leme-gateway-data"))
                .toAbsolutePath()
                .normalize();
    }

    /// @param advertised address that others are told
    private static String host(CommandLine line, Optional<String> advertised) {
        String given = line.text("--bind-address");
        if (!given.isEmpty()) {
            return given;
        }
        return advertised
                .filter(address -> !address.startsWith("127.") && !address.equals("::1"))
                .map(address -> address.contains(":") ? "::" : "0.0.0.0")
                .orElse(LOOPBACK);
    }

    /// The configured certificate, else the one in `--cert-dir`.
    private static Optional<IdentityFiles> identity(CommandLine line) {
        return FlagChecks.keyPair(line, "--tls-cert-file", "--tls-private-key-file")
                .or(() -> directory(line).flatMap(CertificateDirectory::configured));
    }

    private static Optional<CertificateDirectory> directory(CommandLine line) {
        return line.path("--cert-dir")
                .map(path -> new CertificateDirectory(path.toAbsolutePath().normalize()));
    }

    /// @param prefersAddresses to names by default, as kubeadm does
    private static KubeletSettings kubelets(CommandLine line, boolean prefersAddresses) {
        String types = "--kubelet-preferred-address-types";
        return new KubeletSettings(
                FlagChecks.keyPair(line, "--kubelet-client-certificate", "--kubelet-client-key")
                        .map(files -> () -> files),
                FlagChecks.file(line, "--kubelet-certificate-authority"),
                prefersAddresses && !line.isGiven(types)
                        ? List.of("InternalIP", "ExternalIP", "Hostname")
                        : line.list(types),
                line.duration("--kubelet-timeout"),
                Optional.empty());
    }
}
