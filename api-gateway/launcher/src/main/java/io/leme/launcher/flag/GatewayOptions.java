package io.leme.launcher.flag;

import io.leme.gateway.config.ApiSettings;
import io.leme.launcher.flag.access.AccessOptions;
import io.leme.launcher.flag.access.FrontProxyOptions;
import io.leme.launcher.flag.access.KubeletOptions;
import io.leme.launcher.flag.access.OpenIdOptions;
import io.leme.launcher.flag.access.TokenOptions;
import io.leme.launcher.flag.option.FlagChecks;
import io.leme.launcher.flag.option.Option;
import io.leme.launcher.flag.option.OptionHelpText;
import io.leme.launcher.flag.option.OptionValues;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The options of `leme gateway`, with the names of kube-apiserver's where it has them.
final class GatewayOptions {
    private static final int DEBUG_VERBOSITY = 4;
    private static final Option DATA_DIR =
            new Option(
                    "--data-dir",
                    "DIR",
                    "Where keys, certificates and a kubeconfig are made (default: --cert-dir, or"
                            + " ./leme-gateway-data).");
    private static final Option VERBOSITY =
            new Option("--v", "NUMBER", "0", "From 4 on, more is logged.").orNamed("-v");

    static final List<Option> ALL =
            Stream.of(
                            StoreOptions.ALL,
                            EncryptionOptions.ALL,
                            PortOptions.ALL,
                            RequestOptions.ALL,
                            ApiOptions.ALL,
                            ReleaseOptions.ALL,
                            ServiceOptions.ALL,
                            AdmissionOptions.ALL,
                            AuditOptions.ALL,
                            AccessOptions.ALL,
                            TokenOptions.ALL,
                            OpenIdOptions.ALL,
                            FrontProxyOptions.ALL,
                            KubeletOptions.ALL,
                            ServingOptions.CALLERS_AND_CONTROLLERS,
                            List.of(DATA_DIR, VERBOSITY))
                    .flatMap(List::stream)
                    .toList();

    private GatewayOptions() {}

    static String help() {
        return OptionHelpText.of(
                "leme gateway --etcd-servers URL[,URL...] [OPTION]...",
                """
                Serves the Kubernetes API over HTTPS, from objects in a store that speaks etcd v3.
                Callers are known by client certificate or bearer token. The other options of
                kube-apiserver are accepted or refused, each with a reason.
                """,
                ALL);
    }

    /// @param notices receives what the operator should know
    static GatewaySettings settings(OptionValues values, FlagChecks checks, List<String> notices) {
        var store = StoreOptions.access(values, checks);
        int port = PortOptions.port(values, checks);
        var identity = PortOptions.identity(values, checks);
        Optional<CertificateDirectory> certificates =
                identity.isPresent() ? Optional.empty() : PortOptions.directory(values);
        var clientAuthority = PortOptions.clientAuthority(values, checks);
        ApiSettings api = ApiOptions.settings(values, checks.problems(), notices);
        return new GatewaySettings(
                PortOptions.host(values, api.advertisedAddress()),
                port,
                store,
                identity,
                certificates,
                clientAuthority,
                ServingOptions.tokens(values, checks),
                TokenOptions.keys(values, checks),
                FrontProxyOptions.settings(values, checks, notices),
                dataDirectory(values),
                ServingOptions.controllers(values, checks),
                api,
                KubeletOptions.settings(values, checks),
                StoreOptions.storage(values, checks, notices),
                RequestOptions.settings(values, checks, notices),
                AuditOptions.settings(values, checks, notices),
                values.number(VERBOSITY) >= DEBUG_VERBOSITY,
                notices);
    }

    private static Path dataDirectory(OptionValues values) {
        return values.path(DATA_DIR)
                .or(() -> PortOptions.directory(values).map(CertificateDirectory::root))
                .orElse(Path.of("leme-gateway-data"))
                .toAbsolutePath()
                .normalize();
    }
}
