package io.leme.launcher.flag;

import io.leme.gateway.config.ApiSettings;
import io.leme.gateway.config.AuditSettings;
import io.leme.gateway.config.BuiltInController;
import io.leme.gateway.config.FrontProxySettings;
import io.leme.gateway.config.KubeletSettings;
import io.leme.gateway.config.ServingSettings;
import io.leme.gateway.config.StorageSettings;
import io.leme.gateway.config.StoreAccess;
import io.leme.gateway.config.TokenKeyFiles;
import io.leme.launcher.flag.option.FlagChecks;
import io.leme.launcher.flag.option.OptionValues;
import io.leme.machinery.pki.IdentityFiles;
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
/// @param storage how objects are stored
/// @param serving settings of the port and of the requests on it
/// @param audit what is audited
/// @param debug whether to log more
/// @param notices lines for the log
public record GatewaySettings(
        String host,
        int port,
        StoreAccess store,
        Optional<IdentityFiles> identity,
        Optional<CertificateDirectory> certificateDirectory,
        Optional<Path> clientAuthority,
        Optional<Path> tokens,
        Optional<TokenKeyFiles> tokenKeys,
        Optional<FrontProxySettings> frontProxy,
        Path dataDirectory,
        Set<BuiltInController> controllers,
        ApiSettings api,
        KubeletSettings kubelets,
        StorageSettings storage,
        ServingSettings serving,
        AuditSettings audit,
        boolean debug,
        List<String> notices) {
    public GatewaySettings {
        controllers = Set.copyOf(controllers);
        notices = List.copyOf(notices);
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
