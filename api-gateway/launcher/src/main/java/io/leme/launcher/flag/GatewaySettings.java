package io.leme.launcher.flag;

import io.leme.common.cli.CommandLine;
import io.leme.gateway.config.ApiSettings;
import io.leme.gateway.config.AuditSettings;
import io.leme.gateway.config.FrontProxySettings;
import io.leme.gateway.config.KubeletSettings;
import io.leme.gateway.config.ServingSettings;
import io.leme.gateway.config.StorageSettings;
import io.leme.gateway.config.StoreAccess;
import io.leme.gateway.config.TokenKeyFiles;
import io.leme.launcher.command.GatewayCommands;
import io.leme.machinery.meta.BuiltInController;
import io.leme.machinery.pki.IdentityFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The settings of `leme gateway`, and of the gateway of `leme up`.
///
/// @param host to listen on
/// @param port to listen on; 0 means any free port
/// @param store endpoints and credentials of the store
/// @param identity certificate and key of the server; empty to generate them in `dataDirectory`
/// @param certificateDirectory where a generated certificate is linked; empty for nowhere
/// @param alternativeNames further names and addresses by which clients reach the gateway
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
        List<String> alternativeNames,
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
        alternativeNames = List.copyOf(alternativeNames);
        controllers = Set.copyOf(controllers);
        notices = List.copyOf(notices);
    }

    public static CommandLine commandLine(List<String> arguments) {
        var unsupported = new UnsupportedOptions();
        CommandLine line = CommandLine.parse(GatewayCommands.GATEWAY, arguments, unsupported::find);
        unsupported.check(line);
        return line;
    }

    /// @throws io.leme.common.cli.UsageException with all problems
    public static GatewaySettings of(CommandLine line) {
        GatewaySettings settings = GatewayOptions.settings(line);
        line.check();
        return settings;
    }
}
