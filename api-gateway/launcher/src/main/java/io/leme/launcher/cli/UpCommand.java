package io.leme.launcher.cli;

import io.leme.common.cli.CommandLine;
import io.leme.common.lifecycle.Closer;
import io.leme.common.process.StandardInput;
import io.leme.common.process.SystemdNotifier;
import io.leme.controllers.config.JoinCredentials;
import io.leme.gateway.http.probe.HealthCheck;
import io.leme.gateway.server.AdvertisedAddress;
import io.leme.gateway.server.GatewayServer;
import io.leme.launcher.cluster.SimulatedCluster;
import io.leme.launcher.cluster.SimulationApi;
import io.leme.launcher.flag.UpSettings;
import io.leme.launcher.machine.ClusterCatchUp;
import io.leme.launcher.machine.ClusterRoutes;
import io.leme.launcher.machine.MachineCheck;
import io.leme.launcher.machine.MachineContext;
import io.leme.launcher.machine.StartFlags;
import io.leme.machinery.pki.AtomicFiles;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.simulation.config.SimulationSettings;
import io.leme.store.MemoryDirectory;
import io.leme.store.StoreServer;
import java.io.IOException;
import java.io.PrintStream;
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
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// `leme up`: runs a store and the gateway until it is stopped.
public final class UpCommand implements CommandRunner.Command {
    /// How long the start waits for the nodes and for work that is left from the last run.
    static final Duration NODES_WAIT = Duration.ofSeconds(10);

    private static final Logger LOG = LoggerFactory.getLogger(UpCommand.class);

    private final PrintStream out;
    private final PrintStream progressTo;
    private final BiConsumer<Closer, Duration> owner;
    private final Consumer<Closer> stop;

    public UpCommand(PrintStream out, PrintStream progressTo) {
        this(out, progressTo, ShutdownHook::register, _ -> System.exit(0));
    }

    /// @param owner closes what was started, when it is to stop
    UpCommand(PrintStream out, PrintStream progressTo, Consumer<Closer> owner) {
        this(out, progressTo, (closer, _) -> owner.accept(closer), Closer::close);
    }

    private UpCommand(
            PrintStream out,
            PrintStream progressTo,
            BiConsumer<Closer, Duration> owner,
            Consumer<Closer> stop) {
        this.stop = stop;
        this.owner = owner;
        this.out = out;
        this.progressTo = progressTo;
    }

    @Override
    public void run(CommandLine line) throws IOException, InterruptedException {
        run(UpMembership.settle(line));
    }

    public void run(StartFlags first) throws IOException, InterruptedException {
        StartFlags flags = first;
        flags.settings().notices().forEach(LOG::warn);
        while (!start(flags, SystemdNotifier.ofProcess())) {
            LOG.info("Starting again, because the cluster's settings have changed");
            flags = flags.again();
        }
        if (flags.settings().exitsWithInput()) {
            StandardInput.exitAtItsEnd();
        }
    }

    /// @return false if all is closed again, because the cluster has other settings
    private boolean start(StartFlags flags, SystemdNotifier systemd)
            throws IOException, InterruptedException {
        UpSettings given = flags.settings();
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
            boolean newKeys = Files.notExists(settings.data().keys().resolve("ca.crt"));
            var generated = new UpKeys(settings, settings.inMemory());
            UpCertificates keys = generated.certificates();
            // Before the store, which finds no quorum with certificates of the wrong year.
            closer.add(KeyRenewal.start(generated::renew));
            var guard = new SplitGuard(settings);
            UpStore store = startStore(settings, keys, guard, peers, progress, closer);
            store.embedded().ifPresent(member -> watch(member, systemd, closer));
            MachineContext machine = context(flags.with(settings), guard, generated, store);
            if (new ClusterCatchUp(machine, newKeys, progress::stage).run()
                    == ClusterCatchUp.Outcome.START_AGAIN) {
                closer.close();
                return false;
            }
            // Requests use the routes until the gateway is closed.
            Closer afterGateway = closer.add(new Closer());
            progress.stage("starting the gateway");
            var gateway = GatewayServer.open(generated.gateway(store), schemas.join());
            first.watch(closer.add(gateway));
            int port = gateway.address().getPort();
            var routes =
                    afterGateway.add(
                            new ClusterRoutes(
                                    machine.with(port, gateway::encryption), System::nanoTime));
            gateway.add(routes.routes());
            gateway.addCheck(new HealthCheck("encryption-keys", routes::fault));
            var endpoints = new UpEndpoints(String.join(",", store.urls()), url(settings, port));
            owner.accept(closer, settings.gateway().serving().shutdown().longest());
            Optional<JoinCredentials> join =
                    serveAny(gateway, settings, store, keys, progress, closer);
            ArchivedManifest.publish(settings, store, closer);
            publish(settings, generated, endpoints, token);
            out.print(UpBanner.text(settings, endpoints, gateway, join, progress.elapsed()));
            out.flush();
            systemd.ready("serving at " + endpoints.gateway());
            WarmUp.startIfEnabled(schemas.join(), join.isPresent(), closer);
            return true;
        } catch (IOException | InterruptedException | RuntimeException e) {
            closer.close();
            throw e;
        }
    }

    private UpStore startStore(
            UpSettings settings,
            UpCertificates keys,
            SplitGuard guard,
            List<String> peers,
            StartupProgress progress,
            Closer closer)
            throws IOException, InterruptedException {

        UpStore store = UpStore.start(settings, keys, peers, progress, closer);
        guard.watch(store, closer, reason -> Thread.ofPlatform().start(() -> stop(reason, closer)));
        if (peers.isEmpty()) {
            UpWorkers.requireObjects(settings.data(), store);
        }
        return store;
    }

    private static MachineContext context(
            StartFlags flags, SplitGuard guard, UpKeys generated, UpStore store) {
        return new MachineContext(
                flags,
                guard.isRehearsal(),
                flags.settings().gatewayPort(),
                generated,
                new SettingsTrial(generated.certificates()),
                store::connect,
                Optional::empty,
                Clock.systemUTC(),
                new SecureRandom());
    }

    /// Writes the files with which clients on this machine connect.
    private static void publish(
            UpSettings settings,
            UpKeys generated,
            UpEndpoints endpoints,
            Optional<AdminToken> token)
            throws IOException {
        UpCertificates keys = generated.certificates();
        new CurlConfig(AdvertisedAddress.of(settings.host()), keys.authority(), keys.admin())
                .writeTo(settings.data().curlConfig());
        // Scripts take a new kubeconfig as the sign that requests are served.
        endpoints.writeTo(settings.data());
        generated.publish(
                new Kubeconfig(
                        endpoints.gateway(),
                        generated.serverName(),
                        keys.authority(),
                        keys.admin(),
                        token));
    }

    /// @return the credentials with which real nodes join, if there may be any
    private static Optional<JoinCredentials> serveAny(
            GatewayServer gateway,
            UpSettings settings,
            UpStore store,
            UpCertificates keys,
            StartupProgress progress,
            Closer closer)
            throws IOException, InterruptedException {
        if (settings.follows()) {
            closer.add(new GatewayRestarter(gateway, store.embedded().orElseThrow())).serve();
        } else if (settings.workers().isPresent()) {
            return Optional.of(UpWorkers.serve(gateway, settings, keys));
        } else {
            serve(gateway, settings, progress);
        }
        return Optional.empty();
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
}
