package io.leme.launcher.flag;

import io.leme.common.cli.CommandLine;
import io.leme.controllers.config.WorkerSettings;
import io.leme.gateway.config.ApiSettings;
import io.leme.gateway.config.AuditSettings;
import io.leme.gateway.config.EncryptionSettings;
import io.leme.gateway.config.FrontProxySettings;
import io.leme.gateway.config.HistoryRetention;
import io.leme.gateway.config.KubeletSettings;
import io.leme.gateway.config.ServingSettings;
import io.leme.gateway.config.StorageSettings;
import io.leme.gateway.server.AdvertisedAddress;
import io.leme.launcher.command.GatewayCommands;
import io.leme.machinery.meta.BuiltInController;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.simulation.config.SimulationSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The settings of `leme up`.
///
/// @param data directory of all files
/// @param dataDirectoryGiven whether the operator named the directory, and has to name it to `leme
///   env` too
/// @param host that the store's ports listen on
/// @param clientPort of the store, for clients; like the others, 0 means any free port
/// @param peerPort of the store, for other members
/// @param gatewayPort of the gateway
/// @param maxStorageFormat highest format of the store's state; 0 is the latest
/// @param tokens file of bearer tokens
/// @param controllers built-in controllers that run
/// @param inMemory whether the data is in memory and ends with the process
/// @param exitsWithInput whether the process ends with its standard input
/// @param cluster controllers, scheduler and simulated nodes; empty to run none
/// @param workers controllers, scheduler and add-ons for real nodes; empty with `cluster`
/// @param simulationApi whether the group `simulation.leme.io` is served
/// @param from backup of which the store is made; empty to go on with the data directory
/// @param follows whether the store is a live copy of another one
/// @param storeFlags further flags of `leme store`
/// @param gateway its further settings
/// @param machine its place in a replicated cluster
/// @param notices lines for the log
public record UpSettings(
        UpDataDirectory data,
        boolean dataDirectoryGiven,
        String host,
        int clientPort,
        int peerPort,
        int gatewayPort,
        int maxStorageFormat,
        Optional<Path> tokens,
        Set<BuiltInController> controllers,
        boolean inMemory,
        boolean exitsWithInput,
        Optional<SimulationSettings> cluster,
        Optional<WorkerSettings> workers,
        boolean simulationApi,
        Optional<UpBackup> from,
        boolean follows,
        List<String> storeFlags,
        Gateway gateway,
        MachineSettings machine,
        List<String> notices) {
    public UpSettings {
        controllers = Set.copyOf(controllers);
        storeFlags = List.copyOf(storeFlags);
        notices = List.copyOf(notices);
    }

    /// The settings that `leme gateway` has too.
    ///
    /// @param host that it listens on
    /// @param prefix of all keys in the store
    /// @param makesKey whether to generate a key for secrets
    /// @param kubelets without an identity, the generated one is used
    /// @param certificate is among the SNI certificates of `serving`
    /// @param clientAuthority of further client certificates
    /// @param verifyingKeys of further service account tokens
    /// @param frontProxy empty for the generated certificate
    /// @param debug whether to log more
    public record Gateway(
            String host,
            ApiSettings api,
            String prefix,
            StorageSettings storage,
            boolean makesKey,
            AuditSettings audit,
            ServingSettings serving,
            KubeletSettings kubelets,
            Optional<IdentityFiles> certificate,
            Optional<Path> clientAuthority,
            Optional<Path> verifyingKeys,
            Optional<FrontProxySettings> frontProxy,
            boolean debug) {
        public EncryptionSettings encryption() {
            return storage.encryption();
        }

        public HistoryRetention history() {
            return storage.history();
        }
    }

    public ApiSettings api() {
        return gateway.api();
    }

    /// Whether the cluster has real nodes, and this start runs no controllers for them.
    public boolean pausesWorkers() {
        return workers.isEmpty() && data.hasWorkers();
    }

    /// The file that configures encryption at rest. A generated one stays in use without its flag,
    /// because its secrets could not be read otherwise. It may appear while the gateway runs.
    public EncryptionSettings encryption() {
        EncryptionSettings given = gateway.encryption();
        return given.file().isPresent() ? given : EncryptionSettings.generated(data.encryption());
    }

    /// The URL at which other machines reach a port of this one.
    public String advertisedUrl(int port) {
        return AdvertisedAddress.url(machine.address().orElse(host), port);
    }

    /// These settings with another data directory, which `leme env` has to be told, and another
    /// file of bearer tokens.
    public UpSettings in(Path directory, Path tokenFile) {
        return new UpSettings(
                new UpDataDirectory(directory),
                true,
                host,
                clientPort,
                peerPort,
                gatewayPort,
                maxStorageFormat,
                Optional.of(tokenFile),
                controllers,
                inMemory,
                exitsWithInput,
                cluster,
                workers,
                simulationApi,
                from,
                follows,
                storeFlags,
                gateway,
                machine,
                notices);
    }

    public static CommandLine commandLine(List<String> arguments) {
        return CommandLine.parse(GatewayCommands.UP, arguments);
    }

    /// @throws io.leme.common.cli.UsageException with all problems
    public static UpSettings of(CommandLine line) {
        UpSettings settings = UpOptions.settings(line);
        line.check();
        return settings;
    }
}
