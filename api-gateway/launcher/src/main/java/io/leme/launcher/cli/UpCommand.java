package io.leme.launcher.cli;

import io.leme.common.cli.CommandLine;
import io.leme.common.file.ReloadedFile;
import io.leme.common.lifecycle.Closer;
import io.leme.common.process.StandardInput;
import io.leme.common.process.SystemdNotifier;
import io.leme.controllers.config.JoinCredentials;
import io.leme.gateway.http.probe.HealthCheck;
import io.leme.gateway.server.GatewayServer;
import io.leme.launcher.cluster.SimulatedCluster;
import io.leme.launcher.cluster.SimulationApi;
import io.leme.launcher.flag.UpSettings;
import io.leme.launcher.machine.ClusterCatchUp;
import io.leme.launcher.machine.ClusterRoutes;
import io.leme.launcher.machine.ClusterStore;
import io.leme.launcher.machine.DirectoryLock;
import io.leme.launcher.machine.MachineCheck;
import io.leme.launcher.machine.MachineContext;
import io.leme.launcher.machine.PortCheck;
import io.leme.launcher.machine.StartFlags;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.workqueue.PeriodicTask;
import io.leme.simulation.config.SimulationSettings;
import io.leme.store.MemoryDirectory;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// `leme up`: runs a store and the gateway until it is stopped.
///
/// @param owner closes what was started, when it is to stop
/// @param stop ends a machine that must not go on
public record UpCommand(
        PrintStream out,
        PrintStream progressTo,
        BiConsumer<Closer, Duration> owner,
        Consumer<Closer> stop)
        implements CommandRunner.Command {
    /// How long the start waits for the nodes and for work that is left from the last run.
    static final Duration NODES_WAIT = Duration.ofSeconds(10);

    private static final Logger LOG = LoggerFactory.getLogger(UpCommand.class);

    public UpCommand(PrintStream out, PrintStream progressTo) {
        this(out, progressTo, ShutdownHook::register, _ -> System.exit(0));
    }

    UpCommand(PrintStream out, PrintStream progressTo, Consumer<Closer> owner) {
        this(out, progressTo, (closer, _) -> owner.accept(closer), Closer::close);
    }

    @Override
    public void run(CommandLine line) throws IOException, InterruptedException {
        run(settle(line));
    }

    /// Joins or moves if the line asks for it, and returns the flags of this start.
    public static StartFlags settle(CommandLine line) throws IOException, InterruptedException {
        return StartFlags.of(line, Clock.systemUTC());
    }

    public void run(StartFlags first) throws IOException, InterruptedException {
        StartFlags flags = first;
        flags.settings().gateway().notices().forEach(LOG::warn);
        // One for all attempts, because each notifier feeds the watchdog until the process ends.
        SystemdNotifier systemd = SystemdNotifier.ofProcess();
        while (!start(flags, systemd)) {
            LOG.info("Starting again, because the cluster's settings have changed");
            flags = flags.again();
        }
        if (flags.settings().exitsWithInput()) {
            StandardInput.exitAtItsEnd();
        }
    }

    /// @return false if all is closed again, because the cluster has other settings
    private boolean start(StartFlags given, SystemdNotifier systemd)
            throws IOException, InterruptedException {
        var closer = new Closer();
        try (var progress = new StartupProgress(progressTo, systemd, "making keys")) {
            // The schemas load in parallel with key generation and the start of the store.
            var schemas = CompletableFuture.supplyAsync(GatewayServer::schemas);
            NamedFiles.check(given.settings());
            StartFlags flags =
                    given.settings().inMemory()
                            ? given.in(closer.add(MemoryDirectory.create()).data())
                            : given;
            UpSettings settings = flags.settings();
            List<String> peers = claim(flags, closer);
            FirstStart first = closer.add(FirstStart.in(settings.data(), !peers.isEmpty()));
            boolean newKeys = Files.notExists(settings.data().authority());
            UpKeys generated = keys(settings, peers, closer);
            var guard = new SplitGuard(settings);
            UpStore store = UpStore.start(settings, peers, progress, closer);
            var records = new ClusterStore(store.client());
            watch(store, records, guard, systemd, closer);
            if (peers.isEmpty()) {
                UpWorkers.requireObjects(settings.data(), store);
            }
            MachineContext machine = context(flags, guard, generated, records);
            if (new ClusterCatchUp(machine, newKeys, progress::stage).run()
                    == ClusterCatchUp.Outcome.START_AGAIN) {
                closer.close();
                return false;
            }
            UpEncryption.requireKeys(settings, machine.store(), peers.isEmpty());
            // Requests use the routes until the gateway is closed.
            Closer afterGateway = closer.add(new Closer());
            progress.stage("starting the gateway");
            var gateway = GatewayServer.open(generated.gateway(store), schemas.join());
            first.watch(closer.add(gateway));
            int port = gateway.address().getPort();
            MachineContext open = machine.with(port, gateway::encryption);
            var routes = new ClusterRoutes(open, gateway::storedResources, System::nanoTime);
            gateway.add(afterGateway.add(routes).routes());
            gateway.addCheck(new HealthCheck("encryption-keys", routes::fault));
            var endpoints =
                    new UpEndpoints(String.join(",", store.urls()), settings.localUrl(port));
            owner.accept(closer, settings.gateway().serving().shutdown().longest());
            Optional<JoinCredentials> join = serveAny(gateway, settings, store, progress, closer);
            ArchivedManifest.publish(settings, records, closer);
            generated.publish(endpoints);
            if (!peers.isEmpty()) {
                routes.report();
            }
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

    /// Has to be called before the store starts, which finds no quorum with certificates of the
    /// wrong year.
    private static UpKeys keys(UpSettings settings, List<String> peers, Closer closer)
            throws IOException {
        var generated = new UpKeys(settings, settings.inMemory());
        if (peers.isEmpty()) {
            UpEncryption.foundIfEmpty(settings);
        }
        closer.add(KeyRenewal.start(generated::renew));
        closer.add(PeriodicTask.start("copies", ReloadedFile.INTERVAL, generated::refreshCopies));
        return generated;
    }

    private static MachineContext context(
            StartFlags flags, SplitGuard guard, UpKeys generated, ClusterStore records) {
        return new MachineContext(
                flags,
                guard.isRehearsal(),
                flags.settings().gateway().port(),
                generated,
                new SettingsTrial(),
                records,
                Optional::empty,
                Clock.systemUTC(),
                new SecureRandom());
    }

    /// @return the credentials with which real nodes join, if there may be any
    private static Optional<JoinCredentials> serveAny(
            GatewayServer gateway,
            UpSettings settings,
            UpStore store,
            StartupProgress progress,
            Closer closer)
            throws IOException, InterruptedException {
        if (settings.follows()) {
            closer.add(new GatewayRestarter(gateway, store.client())).serve();
        } else if (settings.workers().isPresent()) {
            return Optional.of(UpWorkers.serve(gateway, settings));
        } else if (settings.cluster().isPresent()) {
            IdentityFiles signer = UpKeys.signer(settings.data()).authorityFiles();
            SimulationSettings simulation = settings.cluster().get().withSigner(signer);
            SimulatedCluster cluster = SimulatedCluster.servedBy(gateway, simulation);
            cluster.start(simulation, settings.gateway().controllers());
            progress.stage("starting the nodes");
            cluster.components().awaitIdle(NODES_WAIT);
        } else if (settings.simulationApi()) {
            SimulationApi.servedBy(gateway);
        } else {
            gateway.serve();
        }
        return Optional.empty();
    }

    /// Stops the machine when another cluster has taken its place, or its member is removed.
    private void watch(
            UpStore store,
            ClusterStore records,
            SplitGuard guard,
            SystemdNotifier systemd,
            Closer closer)
            throws IOException {
        Consumer<String> end =
                reason ->
                        Thread.ofPlatform()
                                .start(() -> {
                                    progressTo.println("leme up: " + reason);
                                    stop.accept(closer);
                                });
        guard.watch(records, closer, end);
        store.embedded()
                .ifPresent(member -> {
                    systemd.watch(member::stall);
                    closer.add("the watchdog's view", () -> systemd.watch(Optional::empty));
                    var _ = member.removed().thenRun(() -> end.accept(EmbeddedStore.REMOVED));
                });
    }

    /// Locks the data directory, and checks it and the ports.
    ///
    /// @return the peer URLs of the members on other machines
    private static List<String> claim(StartFlags flags, Closer closer) throws IOException {
        UpSettings settings = flags.settings();
        closer.add(DirectoryLock.acquire(settings.data().lock()));
        UpRestoreCommand.requireFinished(settings.data());
        List<String> peers =
                MachineCheck.run(settings, EmbeddedStore.existsIn(settings.data().store()));
        ArchiveCheck.ofStart(settings);
        if (peers.isEmpty()) {
            FirstStart.requireStoreIfServed(settings);
            UpWorkers.requireNothingLost(settings.data());
        }
        LocalMembers.awaitOrphans(settings.data());
        PortCheck.ofUp(flags.all(), settings.gateway().host());
        return peers;
    }
}
