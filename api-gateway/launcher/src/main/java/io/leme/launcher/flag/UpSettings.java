package io.leme.launcher.flag;

import io.leme.common.cli.CommandLine;
import io.leme.controllers.config.WorkerSettings;
import io.leme.gateway.config.ApiSettings;
import io.leme.gateway.config.EncryptionSettings;
import io.leme.gateway.server.AdvertisedAddress;
import io.leme.launcher.command.GatewayCommands;
import io.leme.simulation.config.SimulationSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The settings of `leme up`.
///
/// @param data directory of all files
/// @param dataDirectoryGiven whether the operator named the directory, and has to name it to `leme
///   env` too
/// @param host that the store's ports listen on
/// @param clientPort of the store, for clients; like the others, 0 means any free port
/// @param peerPort of the store, for other members
/// @param maxStorageFormat highest format of the store's state; 0 is the latest
/// @param inMemory whether the data is in memory and ends with the process
/// @param exitsWithInput whether the process ends with its standard input
/// @param cluster controllers, scheduler and simulated nodes; empty to run none
/// @param workers controllers, scheduler and add-ons for real nodes; empty with `cluster`
/// @param simulationApi whether the group `simulation.leme.io` is served
/// @param from backup of which the store is made; empty to go on with the data directory
/// @param follows whether the store is a live copy of another one
/// @param storeFlags further flags of `leme store`
/// @param makesKey whether to generate a key for secrets
/// @param verifyingKeys of further service account tokens
/// @param gateway its certificate and client CA are used beside the generated ones
/// @param machine its place in a replicated cluster
public record UpSettings(
        UpDataDirectory data,
        boolean dataDirectoryGiven,
        String host,
        int clientPort,
        int peerPort,
        int maxStorageFormat,
        boolean inMemory,
        boolean exitsWithInput,
        Optional<SimulationSettings> cluster,
        Optional<WorkerSettings> workers,
        boolean simulationApi,
        Optional<UpBackup> from,
        boolean follows,
        List<String> storeFlags,
        boolean makesKey,
        Optional<Path> verifyingKeys,
        GatewaySettings gateway,
        MachineSettings machine) {
    /// The flags of all ports.
    public static final List<String> PORTS =
            List.of("--secure-port", "--client-port", "--peer-port");

    public UpSettings {
        storeFlags = List.copyOf(storeFlags);
    }

    public ApiSettings api() {
        return gateway.api();
    }

    /// Whether the cluster has real nodes, and this start runs no controllers for them.
    public boolean pausesWorkers() {
        return workers.isEmpty() && data.hasWorkers();
    }

    /// Whether this start goes on without the other members. The store ignores a flag that was left
    /// on.
    public boolean forcesNewCluster() {
        return machine.forced() && Files.notExists(data.store().resolve("force-new-cluster.done"));
    }

    /// The file that configures encryption at rest. A generated one stays in use without its flag,
    /// because its secrets could not be read otherwise. It may appear while the gateway runs.
    public EncryptionSettings encryption() {
        EncryptionSettings given = gateway.storage().encryption();
        return given.file().isPresent() ? given : EncryptionSettings.generated(data.encryption());
    }

    /// The URL at which clients on this machine reach a port.
    public String localUrl(int port) {
        return AdvertisedAddress.url(host, port);
    }

    /// The URL at which other machines reach a port of this one.
    public String advertisedUrl(int port) {
        return AdvertisedAddress.url(machine.address().orElse(host), port);
    }

    public static CommandLine commandLine(List<String> arguments) {
        return CommandLine.parse(GatewayCommands.UP, arguments);
    }

    /// @throws io.leme.common.cli.UsageException with all problems
    public static UpSettings of(CommandLine line) {
        return of(line, UpDataDirectory.of(line));
    }

    /// @param data takes the place of `--data-dir`
    public static UpSettings of(CommandLine line, UpDataDirectory data) {
        UpSettings settings = UpOptions.settings(line, data);
        line.check();
        return settings;
    }
}
