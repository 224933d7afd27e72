package io.leme.launcher.cli;

import io.leme.common.cli.CommandLine;
import io.leme.common.lifecycle.Closer;
import io.leme.common.process.StandardInput;
import io.leme.common.process.SystemdNotifier;
import io.leme.controllers.config.JoinCredentials;
import io.leme.gateway.config.EncryptionSettings;
import io.leme.gateway.config.KubeletSettings;
import io.leme.gateway.config.ServerSettings;
import io.leme.gateway.config.ServingSettings;
import io.leme.gateway.config.StorageSettings;
import io.leme.gateway.config.TokenKeyFiles;
import io.leme.gateway.config.TrustSettings;
import io.leme.gateway.encryption.GeneratedKeyFile;
import io.leme.gateway.server.AdvertisedAddress;
import io.leme.gateway.server.GatewayServer;
import io.leme.launcher.cluster.SimulatedCluster;
import io.leme.launcher.cluster.SimulationApi;
import io.leme.launcher.flag.JoinOptions;
import io.leme.launcher.flag.MoveOptions;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.flag.UpSettings;
import io.leme.launcher.machine.ClusterRoutes;
import io.leme.launcher.machine.Join;
import io.leme.launcher.machine.MachineCheck;
import io.leme.launcher.machine.MachineContext;
import io.leme.launcher.machine.MachineFiles;
import io.leme.launcher.machine.Move;
import io.leme.machinery.pki.AtomicFiles;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.simulation.config.SimulationSettings;
import io.leme.store.MemoryDirectory;
import io.leme.store.StoreServer;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/// `leme up`: runs a store and the gateway until it is stopped.
public final class UpCommand implements CommandRunner.Command {
    /// How long the start waits for the nodes and for work that is left from the last run.
    static final Duration NODES_WAIT = Duration.ofSeconds(10);

    private final PrintStream out;
    private final PrintStream progressTo;
    private final Consumer<Closer> owner;
    private final Consumer<Closer> stop;

    public UpCommand(PrintStream out, PrintStream progressTo) {
        this(out, progressTo, ShutdownHook::register, _ -> System.exit(0));
    }

    /// @param owner closes what was started, when it is to stop
    UpCommand(PrintStream out, PrintStream progressTo, Consumer<Closer> owner) {
        this(out, progressTo, owner, Closer::close);
    }

    private UpCommand(
            PrintStream out,
            PrintStream progressTo,
            Consumer<Closer> owner,
            Consumer<Closer> stop) {
        this.stop = stop;
        this.owner = owner;
        this.out = out;
        this.progressTo = progressTo;
    }

    @Override
    public void run(CommandLine line) throws IOException, InterruptedException {
        addClusterFlags(line);
        UpSettings settings = UpSettings.of(line);
        settings.notices().forEach(LoggerFactory.getLogger(UpCommand.class)::warn);
        beginMove(new MoveOptions(line), settings);
        start(settings, SystemdNotifier.ofProcess());
        if (settings.exitsWithInput()) {
            StandardInput.exitAtItsEnd();
        }
    }

    /// Joins a cluster if the line asks for it, and adds the flags that this machine remembers.
    private static void addClusterFlags(CommandLine line) throws IOException, InterruptedException {
        UpDataDirectory data = UpDataDirectory.of(line);
        var files = new MachineFiles(data);
        var options = new JoinOptions(line);
        Optional<URI> cluster = options.gateway();
        if (cluster.isPresent()) {
            AtomicFiles.createFolder(data.root());
            try (var _ = DirectoryLock.acquire(data.lock())) {
                new Join(
                                options,
                                files,
                                Clock.systemUTC(),
                                place -> PortCheck.require(place.bindAddress(), place.ports()))
                        .run(cluster.get());
            }
        }
        if (!UpDataDirectory.isUnused(line)) {
            new Move(data).chooseAddress(new MoveOptions(line));
            files.flags().ifPresent(flags -> flags.addTo(line));
        }
    }

    private static void beginMove(MoveOptions options, UpSettings settings) throws IOException {
        if (!options.isMoved()) {
            return;
        }
        List<String> peers = options.peerUrls(settings);
        if (!settings.inMemory() && Files.exists(settings.data().cluster())) {
            try (var _ = DirectoryLock.acquire(settings.data().lock())) {
                new Move(settings.data()).begin(settings, peers);
            }
        }
    }

    private void start(UpSettings given, SystemdNotifier systemd)
            throws IOException, InterruptedException {
        var closer = new Closer();
        try (var progress = new StartupProgress(progressTo, systemd, "making keys")) {
            // The schemas load in parallel with key generation and the start of the store.
            var schemas = CompletableFuture.supplyAsync(GatewayServer::schemas);
            NamedFiles.check(given);
            Optional<AdminToken> token =
                    given.inMemory() ? Optional.of(AdminToken.create()) : Optional.empty();
            UpSettings settings = token.isPresent() ? inMemory(given, token.get(), closer) : given;
            List<String> peers = claim(settings, closer);
            FirstStart first = closer.add(FirstStart.in(settings.data(), !peers.isEmpty()));
            var generated = new UpKeys(settings, settings.inMemory());
            UpCertificates keys = generated.certificates();
            // Before the store, which finds no quorum with certificates of the wrong year.
            closer.add(KeyRenewal.start(generated::renew));
            var guard = new SplitGuard(settings);
            UpStore store = UpStore.start(settings, keys, peers, progress, closer);
            guard.watch(
                    store, closer, reason -> Thread.ofPlatform().start(() -> stop(reason, closer)));
            if (peers.isEmpty()) {
                UpWorkers.requireObjects(settings.data(), store);
            }
            store.embedded().ifPresent(member -> watch(member, systemd, closer));
            // Requests use the routes until the gateway is closed.
            Closer afterGateway = closer.add(new Closer());

            progress.stage("starting the gateway");
            var gateway = GatewayServer.open(gateway(settings, generated, store), schemas.join());
            first.watch(closer.add(gateway));
            int port = gateway.address().getPort();
            var machine =
                    new MachineContext(
                            settings,
                            port,
                            generated,
                            store::connect,
                            Clock.systemUTC(),
                            new SecureRandom());
            gateway.add(afterGateway.add(new ClusterRoutes(machine)).routes());
            var endpoints = new UpEndpoints(String.join(",", store.urls()), url(settings, port));

            owner.accept(closer);
            Optional<JoinCredentials> join = Optional.empty();
            if (settings.follows()) {
                closer.add(new GatewayRestarter(gateway, store.embedded().orElseThrow())).serve();
            } else if (settings.workers().isPresent()) {
                join = Optional.of(UpWorkers.serve(gateway, settings, keys));
            } else {
                serve(gateway, settings, progress);
            }
            ArchivedManifest.publish(settings, store, closer);
            writeCurlConfig(settings, keys);
            // Scripts take a new kubeconfig as the sign that requests are served.
            endpoints.writeTo(settings.data());
            generated.publish(
                    new Kubeconfig(endpoints.gateway(), keys.authority(), keys.admin(), token));
            out.print(UpBanner.text(settings, endpoints, gateway, join, progress.elapsed()));
            out.flush();
            systemd.ready("serving at " + endpoints.gateway());
            WarmUp.startIfEnabled(schemas.join(), join.isPresent(), closer);
        } catch (IOException | InterruptedException | RuntimeException e) {
            closer.close();
            throw e;
        }
    }

    private void watch(StoreServer member, SystemdNotifier systemd, Closer closer) {
        systemd.watch(member::stall);
        var _ =
                member.removed()
                        .thenRunAsync(
                                () -> stop(EmbeddedStore.REMOVED, closer),
                                Thread.ofPlatform()::start);
    }

    private void stop(String reason, Closer closer) {
        progressTo.println("leme up: " + reason);
        stop.accept(closer);
    }

    private static void writeCurlConfig(UpSettings settings, UpCertificates keys)
            throws IOException {
        new CurlConfig(AdvertisedAddress.of(settings.host()), keys.authority(), keys.admin())
                .writeTo(settings.data().curlConfig());
    }

    /// Locks the data directory, and checks it and the ports.
    ///
    /// @return the peer URLs of the members on other machines
    private static List<String> claim(UpSettings settings, Closer closer) throws IOException {
        AtomicFiles.createFolder(settings.data().root());
        closer.add(DirectoryLock.acquire(settings.data().lock()));
        UpRestoreCommand.requireFinished(settings.data());
        List<String> peers =
                MachineCheck.run(settings, EmbeddedStore.existsIn(settings.data().store()));
        if (peers.isEmpty()) {
            UpWorkers.requireNothingLost(settings.data());
        }
        LocalMembers.awaitOrphans(settings.data());
        PortCheck.require(
                flag -> flag.equals("--secure-port") ? settings.gateway().host() : settings.host(),
                ports(settings));
        return peers;
    }

    private static void serve(GatewayServer gateway, UpSettings settings, StartupProgress progress)
            throws IOException, InterruptedException {
        if (!settings.simulationApi()) {
            gateway.serve();
            return;
        }
        if (settings.cluster().isEmpty()) {
            SimulationApi.servedBy(gateway);
            return;
        }
        IdentityFiles signer = SignerKeys.in(settings.data().keys()).authority();
        SimulationSettings simulation = settings.cluster().get().withSigner(signer);
        SimulatedCluster cluster = SimulatedCluster.servedBy(gateway, simulation);
        cluster.start(simulation, settings.controllers());
        progress.stage("starting the nodes");
        cluster.components().awaitIdle(NODES_WAIT);
    }

    private static Map<String, Integer> ports(UpSettings settings) {
        Map<String, Integer> ports = new LinkedHashMap<>();
        ports.put("--secure-port", settings.gatewayPort());
        ports.put("--client-port", settings.clientPort());
        ports.put("--peer-port", settings.peerPort());
        return ports;
    }

    private static String url(UpSettings settings, int port) {
        return AdvertisedAddress.url(settings.host(), port);
    }

    /// The same settings with a directory in memory, and with a token file that has `token` too.
    private static UpSettings inMemory(UpSettings settings, AdminToken token, Closer closer)
            throws IOException {
        var directory = MemoryDirectory.create();
        closer.add(directory);
        AtomicFiles.createFolder(directory.data());
        Path tokens = directory.data().resolve("tokens.csv");
        token.writeTo(tokens, settings.tokens());
        return settings.in(directory.data(), tokens);
    }

    static ServerSettings gateway(UpSettings settings, UpKeys generated, UpStore store)
            throws IOException {
        UpCertificates keys = generated.certificates();
        boolean signs = settings.cluster().isPresent() || settings.workers().isPresent();
        return new ServerSettings(
                new InetSocketAddress(settings.gateway().host(), settings.gatewayPort()),
                store.access(),
                keys.server(),
                new TrustSettings(
                        Optional.of(generated.clientAuthorities(signs)),
                        settings.tokens(),
                        TokenKeyFiles.of(keys.serviceAccounts()),
                        Optional.of(keys.authority()),
                        Optional.of(generated.proxy().settings())),
                settings.controllers(),
                settings.api(),
                KubeletSettings.ofCluster(() -> UpCertificates.kubeletClient(generated.folder())),
                StorageSettings.of(encryption(settings), settings.gateway().history()),
                ServingSettings.standardWith(settings.gateway().browsers()),
                settings.gateway().audit());
    }

    /// A generated key stays in use without the flag, because its secrets could not be read
    /// otherwise.
    private static EncryptionSettings encryption(UpSettings settings) {
        EncryptionSettings given = settings.gateway().encryption();
        Path generated = settings.data().encryption();
        if (settings.gateway().makesKey()) {
            GeneratedKeyFile.createIfAbsent(generated);
        }
        return given.file().isEmpty() && Files.exists(generated)
                ? new EncryptionSettings(Optional.of(generated), true)
                : given;
    }
}
