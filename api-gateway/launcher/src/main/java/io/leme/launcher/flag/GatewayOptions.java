package io.leme.launcher.flag;

import io.leme.common.cli.CommandLine;
import io.leme.gateway.config.ApiSettings;
import io.leme.gateway.config.KubeletSettings;
import io.leme.machinery.pki.IdentityFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Reads the flags of `leme gateway` into its settings.
final class GatewayOptions {
    private static final int DEBUG_VERBOSITY = 4;

    private static final String LOOPBACK = "127.0.0.1";

    private GatewayOptions() {}

    static GatewaySettings settings(CommandLine line) {
        var store = StoreOptions.access(line);
        int port = FlagChecks.port(line, "--secure-port");
        var identity = identity(line);
        Optional<CertificateDirectory> certificates =
                identity.isPresent() ? Optional.empty() : directory(line);
        var clientAuthority = FlagChecks.file(line, "--client-ca-file");
        ApiSettings api = ApiOptions.settings(line);
        return new GatewaySettings(
                host(line, api.advertisedAddress()),
                port,
                store,
                identity,
                certificates,
                TlsOptions.alternativeNames(line),
                clientAuthority,
                FlagChecks.file(line, "--token-auth-file"),
                TokenOptions.keys(line),
                FrontProxyOptions.settings(line),
                dataDirectory(line),
                ApiOptions.controllers(line),
                api,
                kubelets(line),
                StoreOptions.storage(line, HistoryOptions.ofGateway(line)),
                RequestOptions.settings(line, List.of()),
                AuditOptions.settings(line),
                isDebug(line),
                line.warnings());
    }

    static boolean isDebug(CommandLine line) {
        return line.number("--v") >= DEBUG_VERBOSITY;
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

    static KubeletSettings kubelets(CommandLine line) {
        return new KubeletSettings(
                FlagChecks.keyPair(line, "--kubelet-client-certificate", "--kubelet-client-key")
                        .map(files -> () -> files),
                FlagChecks.file(line, "--kubelet-certificate-authority"),
                line.list("--kubelet-preferred-address-types"),
                line.duration("--kubelet-timeout"),
                Optional.empty());
    }
}
