package io.leme.launcher.cli;

import io.leme.common.cli.CommandLine;
import io.leme.common.lifecycle.Closer;
import io.leme.common.process.StandardInput;
import io.leme.common.process.SystemdNotifier;
import io.leme.gateway.config.EncryptionSettings;
import io.leme.gateway.config.KubeletSettings;
import io.leme.gateway.config.ServerSettings;
import io.leme.gateway.config.ServingSettings;
import io.leme.gateway.config.StorageSettings;
import io.leme.gateway.config.StoreAccess;
import io.leme.gateway.config.TokenKeyFiles;
import io.leme.gateway.config.TrustSettings;
import io.leme.gateway.encryption.GeneratedKeyFile;
import io.leme.gateway.server.AdvertisedAddress;
import io.leme.gateway.server.GatewayServer;
import io.leme.gateway.server.StartupException;
import io.leme.launcher.cluster.SimulatedCluster;
import io.leme.launcher.cluster.SimulationApi;
import io.leme.launcher.cluster.WorkerCluster;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.flag.UpSettings;
import io.leme.machinery.pki.AtomicFiles;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiDirectory;
import io.leme.machinery.workqueue.PeriodicTask;
import io.leme.simulation.config.ControlPlaneMachine;
import io.leme.simulation.config.JoinCredentials;
import io.leme.simulation.config.SimulationSettings;
import io.leme.simulation.config.WorkerSettings;
import io.leme.store.MemoryDirectory;
import io.leme.store.StoreServer;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/// `leme up`: runs a single-member store and the gateway in this process until it is stopped.
public final class UpCommand implements CommandRunner.Command {
    /// How long the start waits for the nodes and for work that is left from the last run.
    private static final Duration NODES_WAIT = Duration.ofSeconds(10);

    private final PrintStream out;
    private final PrintStream progressTo;
    private final Consumer<Closer> owner;

    public UpCommand(PrintStream out, PrintStream progressTo) {
        this(out, progressTo, ShutdownHook::register);
    }

    /// @param owner closes what was started, when it is to stop
    UpCommand(PrintStream out, PrintStream progressTo, Consumer<Closer> owner) {
        this.owner = owner;
        this.out = out;
        this.progressTo = progressTo;
    }

    @Override
    public void run(CommandLine line) throws IOException, InterruptedException {
        UpSettings settings = UpSettings.of(line);
        settings.notices().forEach(LoggerFactory.getLogger(UpCommand.class)::warn);
        start(settings, SystemdNotifier.ofProcess());
        if (settings.exitsWithInput()) {
            StandardInput.exitAtItsEnd();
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
            FirstStart first = claim(settings, closer);
            PkiDirectory folder =
                    PkiDirectory.open(
                            settings.data().keys(), Clock.systemUTC(), new SecureRandom());
            UpCertificates keys = certificates(folder, settings);

            FrontProxyKeys proxy = FrontProxyKeys.in(settings.data().keys());

            StoreServer store = startStore(settings, keys, progress, closer);
            systemd.watch(store::stall);
            progress.stage("starting the gateway");
            var gateway =
                    GatewayServer.open(
                            gateway(settings, folder, keys, proxy, store), schemas.join());
            first.watch(closer.add(gateway));

            var endpoints =
                    new UpEndpoints(
                            url(settings, store.clientPort()),
                            url(settings, gateway.address().getPort()));
            var kubeconfig =
                    new Kubeconfig(endpoints.gateway(), keys.authority(), keys.admin(), token);
            closer.add(renewal(folder, proxy, kubeconfig, settings.data()));
            owner.accept(closer);
            Optional<JoinCredentials> join = Optional.empty();
            if (settings.follows()) {
                closer.add(new GatewayRestarter(gateway, store)).serve();
            } else if (settings.workers().isPresent()) {
                join = Optional.of(serveWorkers(gateway, settings, keys));
            } else {
                serve(gateway, settings, progress);
            }
            writeCurlConfig(settings, keys);
            // Scripts take a new kubeconfig as the sign that requests are served.
            endpoints.writeTo(settings.data());
            kubeconfig.writeTo(settings.data().kubeconfig());
            out.print(UpBanner.text(settings, endpoints, gateway, join, progress.elapsed()));
            out.flush();
            systemd.ready("serving at " + endpoints.gateway());
            WarmUp.startIfEnabled(schemas.join(), join.isPresent(), closer);
        } catch (IOException | InterruptedException | RuntimeException e) {
            closer.close();
            throw e;
        }
    }

    private static UpCertificates certificates(PkiDirectory folder, UpSettings settings) {
        String[] advertised = settings.api().advertisedAddress().stream().toArray(String[]::new);
        return UpCertificates.prepare(folder, settings.host(), settings.inMemory(), advertised);
    }

    private static PeriodicTask renewal(
            PkiDirectory folder,
            FrontProxyKeys proxy,
            Kubeconfig kubeconfig,
            UpDataDirectory data) {
        return PeriodicTask.start(
                "key-renewal",
                UpCertificates.RENEWAL,
                () -> {
                    folder.renew();
                    proxy.renew();
                    kubeconfig.writeTo(data.kubeconfig());
                });
    }

    private static void writeCurlConfig(UpSettings settings, UpCertificates keys)
            throws IOException {
        new CurlConfig(AdvertisedAddress.of(settings.host()), keys.authority(), keys.admin())
                .writeTo(settings.data().curlConfig());
    }

    /// Locks the data directory, and checks the ports.
    private static FirstStart claim(UpSettings settings, Closer closer) throws IOException {
        AtomicFiles.createFolder(settings.data().root());
        closer.add(DirectoryLock.acquire(settings.data().lock()));
        PortCheck.require(
                flag -> flag.equals("--secure-port") ? settings.gateway().host() : settings.host(),
                ports(settings));
        return closer.add(FirstStart.in(settings.data()));
    }

    private static StoreServer startStore(
            UpSettings settings, UpCertificates keys, StartupProgress progress, Closer closer)
            throws IOException, InterruptedException {
        progress.stage(settings.from().isPresent() ? "reading the backup" : "starting the store");
        var store =
                closer.add(
                        EmbeddedStore.start(settings, keys, url(settings, settings.clientPort())));
        if (settings.follows()) {
            progress.stage("copying the source");
            store.copied().join();
        } else if (!settings.api().activity().maintains()) {
            EmbeddedStore.keepLeases(store, closer);
        }
        return store;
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
        cluster.start(simulation);
        progress.stage("starting the nodes");
        cluster.components().awaitIdle(NODES_WAIT);
    }

    static JoinCredentials serveWorkers(
            GatewayServer gateway, UpSettings settings, UpCertificates keys)
            throws IOException, InterruptedException {
        UpDataDirectory data = settings.data();
        WorkerSettings workers = settings.workers().orElseThrow();
        WorkerCluster cluster = WorkerCluster.servedBy(gateway);
        if (!Files.exists(data.workersMarker())) {
            List<String> simulated = cluster.components().simulatedState();
            if (!simulated.isEmpty()) {
                throw new StartupException(
                        "--workers: the cluster in %s has %s; name a new --data-dir"
                                .formatted(data.root(), String.join(" and ", simulated)));
            }
        }
        if (data.workersMarker().toFile().length() == 0) {
            AtomicFiles.writePublic(data.workersMarker(), UUID.randomUUID().toString());
        }
        var machine =
                new ControlPlaneMachine(
                        Files.readString(data.workersMarker()),
                        keys.authority(),
                        SignerKeys.in(data.keys()).authority(),
                        keys.serviceAccounts().certificate());
        var join =
                JoinCredentials.create(
                        workers.nodeEndpoint(gateway.address().getPort()),
                        PemFiles.certificates(keys.authority()).getFirst(),
                        Clock.systemUTC().instant().plus(workers.tokenTtl()),
                        new SecureRandom());
        cluster.start(workers, machine, join);
        cluster.components().awaitIdle(NODES_WAIT);
        return join;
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

    static ServerSettings gateway(
            UpSettings settings,
            PkiDirectory folder,
            UpCertificates keys,
            FrontProxyKeys proxy,
            StoreServer store) {
        return new ServerSettings(
                new InetSocketAddress(settings.gateway().host(), settings.gatewayPort()),
                new StoreAccess(
                        List.of(store.openInProcess(UpCertificates.GATEWAY_NAME)),
                        Optional.empty(),
                        Optional.empty(),
                        settings.gateway().prefix()),
                keyPair(keys.server()),
                new TrustSettings(
                        Optional.of(
                                SignerKeys.clientAuthorities(
                                        settings.data().keys(),
                                        keys.authority(),
                                        settings.cluster().isPresent()
                                                || settings.workers().isPresent())),
                        settings.tokens(),
                        TokenKeyFiles.of(keyPair(keys.serviceAccounts())),
                        Optional.of(keys.authority()),
                        Optional.of(proxy.settings())),
                settings.controllers(),
                settings.api(),
                KubeletSettings.ofCluster(() -> keyPair(UpCertificates.kubeletClient(folder))),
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

    static IdentityFiles keyPair(IdentityFiles files) {
        Path certificate = files.certificate();
        return new IdentityFiles(certificate, files.key());
    }
}
