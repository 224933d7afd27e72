package io.leme.gateway.config;

import io.leme.gateway.config.access.KubeletSettings;
import io.leme.gateway.config.option.OptionValues;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The settings of `leme gateway`.
///
/// @param host to listen on
/// @param port to listen on; 0 means any free port
/// @param store endpoints and credentials of the store
/// @param identity certificate and key of the server; empty to generate them in `dataDirectory`
/// @param certificateDirectory where a generated certificate is linked; empty for nowhere
/// @param clientAuthority CA of the client certificates; empty for the one in `dataDirectory`, or
///   for none if `identity` and `tokens` are set
/// @param tokens file of bearer tokens
/// @param controllers built-in controllers that run in the gateway
/// @param tokenKeys keys of service account tokens; empty to generate them in `dataDirectory`
/// @param frontProxy certificate for aggregated API servers; empty for the one in `dataDirectory`
/// @param dataDirectory holds the generated keys and certificates
/// @param api what the API allows and provides
/// @param kubelets how the gateway connects to them
/// @param debug whether to log more
/// @param notices lines for the log
public record GatewaySettings(
        String host,
        int port,
        StoreAccess store,
        Optional<KeyPairFiles> identity,
        Optional<CertificateDirectory> certificateDirectory,
        Optional<Path> clientAuthority,
        Optional<Path> tokens,
        Optional<TokenKeyFiles> tokenKeys,
        Optional<FrontProxySettings> frontProxy,
        Path dataDirectory,
        Set<BuiltInController> controllers,
        ApiSettings api,
        KubeletSettings kubelets,
        boolean debug,
        List<String> notices) {
    public GatewaySettings {
        controllers = Set.copyOf(controllers);
        notices = List.copyOf(notices);
    }

    /// Endpoints of the store and the credentials for it.
    ///
    /// @param endpoints `http[s]://HOST:PORT`, at least one
    /// @param authority CA of the store's certificates; empty for the platform's trust store
    /// @param identity client certificate of the gateway
    /// @param prefix of all keys, without a slash at its end
    public record StoreAccess(
            List<String> endpoints,
            Optional<Path> authority,
            Optional<KeyPairFiles> identity,
            String prefix) {
        static final String DEFAULT_PREFIX = "/registry";

        public StoreAccess {
            endpoints = List.copyOf(endpoints);
        }

        /// With kube-apiserver's default prefix.
        public StoreAccess(
                List<String> endpoints, Optional<Path> authority, Optional<KeyPairFiles> identity) {
            this(endpoints, authority, identity, DEFAULT_PREFIX);
        }
    }

    /// A certificate and its key, both PEM.
    public record KeyPairFiles(Path certificate, Path key) implements KubeletSettings.ClientFiles {}

    /// The keys of service account tokens, PEM.
    ///
    /// @param signing private key of new tokens
    /// @param verifying files with public keys, private keys or certificates; tokens that one of
    ///   them verifies are accepted
    public record TokenKeyFiles(Path signing, List<Path> verifying) {
        public TokenKeyFiles {
            verifying = List.copyOf(verifying);
        }

        /// The key of a certificate, which verifies what it signs.
        public static TokenKeyFiles of(KeyPairFiles pair) {
            return new TokenKeyFiles(pair.key(), List.of(pair.certificate()));
        }
    }

    /// The request of a command line.
    public sealed interface Request {
        /// Start with these settings.
        record Start(GatewaySettings settings) implements Request {}

        /// Print this text and exit.
        record Print(String text) implements Request {}
    }

    /// Parses a command line.
    ///
    /// @throws ConfigException with all problems
    public static Request parse(List<String> arguments) {
        List<String> problems = new ArrayList<>();
        var others = new UnsupportedOptions();
        OptionValues values =
                OptionValues.parse(GatewayOptions.ALL, others::find, arguments, problems);
        if (values.isHelp()) {
            return new Request.Print(GatewayOptions.help());
        }

        List<String> notices = new ArrayList<>();
        others.check(values, problems, notices);
        GatewaySettings settings =
                GatewayOptions.settings(values, new FlagChecks(problems), notices);
        if (!problems.isEmpty()) {
            throw new CommandLineException(problems);
        }
        return new Request.Start(settings);
    }
}
