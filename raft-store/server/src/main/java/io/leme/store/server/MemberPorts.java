package io.leme.store.server;

import io.leme.common.lifecycle.Closer;
import io.leme.store.base.Ticker;
import io.leme.store.config.ClusterSettings;
import io.leme.store.config.SocketUrl;
import io.leme.store.config.StoreSettings;
import io.leme.store.consensus.Voter;
import io.leme.store.mvcc.ReadViewSource;
import io.leme.store.ratis.RatisNode;
import io.leme.store.ratis.config.RatisSettings.Address;
import io.leme.store.ratis.peer.PeerTraffic;
import io.leme.store.rpc.ClientPort;
import io.leme.store.rpc.PortEnvironment;
import io.leme.store.server.metrics.CertificateMetrics;
import io.leme.store.service.BoundedExecutor;
import io.leme.store.service.cluster.FormatUpgrade;
import io.leme.store.telemetry.CallTracer;
import io.leme.store.telemetry.Metrics;
import io.leme.store.tracing.OtlpCallTracer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Opens the client port of a member, and tells where the member listens: in the log, in the file
/// `listeners`, and as the URLs that it advertises.
public final class MemberPorts {
    private static final Logger LOG = LoggerFactory.getLogger(MemberPorts.class);

    private final StoreSettings settings;
    private final Closer resources;
    private final StoreExecutors threads;
    private final Metrics metrics;
    private final RandomGenerator random;

    /// Set when the port is open.
    private @Nullable ClientPort port;

    /// @param resources gets all that is opened
    public MemberPorts(
            StoreSettings settings,
            Closer resources,
            StoreExecutors threads,
            Metrics metrics,
            RandomGenerator random) {
        this.settings = settings;
        this.resources = resources;
        this.threads = threads;
        this.metrics = metrics;
        this.random = random;
    }

    /// Deletes the `listeners` of a process that was killed, so that its ports are not mistaken for
    /// the new ones. Has to be called as soon as the data directory is locked.
    public void forgetEarlierListeners() {
        listenersFile().delete();
    }

    /// @throws io.leme.store.config.InvalidSettingsException when it cannot listen on a URL
    public void open(ClientPort.Services services, RatisNode node, ReadViewSource views) {
        Optional<CallTracer> traces =
                settings.member()
                        .telemetry()
                        .tracing()
                        .map(tracing ->
                                resources.add(
                                        "traces",
                                        new OtlpCallTracer(
                                                tracing, Ticker.SYSTEM, InstantSource.system())));
        PortEnvironment environment =
                new PortEnvironment(
                        node.leadership(),
                        node.health(),
                        node.peerCalls(),
                        views,
                        metrics,
                        threads.timers,
                        threads.answers,
                        new BoundedExecutor(threads.reads),
                        new BoundedExecutor(threads.scrapes),
                        random,
                        traces,
                        Ticker.SYSTEM,
                        InstantSource.system());
        port = resources.add("client port", ClientPort.open(settings, services, environment));
        CertificateMetrics.register(metrics, settings.member());
        announce(port.urls(), peerUrls(node.peerListeners()));
    }

    /// Accepts clients on the open port when the member has caught up ([CatchUpWait]) and has again
    /// what it had applied before, and completes then.
    ///
    /// @param published completes when a member that lost its data votes again; such a member
    ///   accepts clients only then
    /// @param awaitsBump whether the revision is still to be bumped, which `published` includes
    /// @param upgrade may raise the format before the first client is accepted
    public CompletableFuture<Void> acceptClientsWhenCaughtUp(
            RatisNode node,
            PeriodicTasks tasks,
            CompletableFuture<Void> published,
            BooleanSupplier awaitsBump,
            FormatUpgrade upgrade) {
        tasks.schedule(ClientPort.STREAM_CHECK_INTERVAL, clientPort()::checkStreams);
        ClusterSettings cluster = settings.cluster();
        CatchUpWait wait =
                new CatchUpWait(
                        () ->
                                node.readIndex()
                                        .await()
                                        .thenCompose(_ ->
                                                node.voter().history() == Voter.History.LOST
                                                        ? published
                                                        : CompletableFuture.completedFuture(null)),
                        Ticker.SYSTEM,
                        cluster.heartbeatInterval(),
                        cluster.electionTimeout(),
                        tasks::submitAfter);
        CompletableFuture<Void> accepting =
                wait.start()
                        .thenCompose(_ -> node.replayed())
                        .thenCompose(_ -> {
                            if (!awaitsBump.getAsBoolean()) {
                                return CompletableFuture.completedFuture(null);
                            }
                            LOG.info("clients wait until a quorum has bumped the revision");
                            return published;
                        })
                        .thenCompose(_ -> upgrade.beforeClients())
                        .thenRun(clientPort()::acceptClients);
        node.leadership().addListener(wait);
        return accepting;
    }

    public ClientPort clientPort() {
        return Objects.requireNonNull(port);
    }

    /// The port of the first client URL that has one.
    public int firstClientPort() {
        return firstPort(clientPort().urls().client().stream())
                .orElseThrow(() -> new IllegalStateException("no client URL has a port"));
    }

    /// The advertised client URLs. In place of port 0 each has the port of a client URL, if
    /// possible of one with its scheme.
    public List<String> advertisedClientUrls() {
        return settings.member().urls().advertiseClient().stream().map(this::advertised).toList();
    }

    /// Logs the members that this one has heard from, in etcd's words, because the start script of
    /// bitnami's image waits for them.
    public static void logConnections(PeerTraffic stats) {
        stats.peers()
                .forEach((id, counters) -> {
                    if (counters.receivedBytes() > 0) {
                        LOG.info(
                                "established TCP streaming connection with remote peer {}",
                                Long.toHexString(id));
                    }
                });
    }

    private String advertised(URI url) {
        if (firstPort(Stream.of(url)).orElse(-1) != 0) {
            return url.toString();
        }
        List<URI> own = clientPort().urls().client();
        int chosen =
                firstPort(own.stream().filter(other -> other.getScheme().equals(url.getScheme())))
                        .or(() -> firstPort(own.stream()))
                        .orElse(0);
        return url.toString().replaceFirst(":0+$", ":" + chosen);
    }

    private static Optional<Integer> firstPort(Stream<URI> urls) {
        return urls.map(SocketUrl::new)
                .filter(url -> url.unixPath().isEmpty())
                .map(SocketUrl::port)
                .findFirst();
    }

    private List<URI> peerUrls(List<Address> addresses) {
        String scheme = settings.member().security().peer().isPresent() ? "https://" : "http://";
        return addresses.stream().map(address -> URI.create(scheme + address)).toList();
    }

    private void announce(ClientPort.BoundUrls urls, List<URI> peers) {
        SequencedMap<String, List<URI>> byKind = new LinkedHashMap<>();
        byKind.put("client", urls.client());
        byKind.put("client-http", urls.clientHttp());
        byKind.put("metrics", urls.metrics());
        byKind.put("peer", peers);
        resources.add("file of listeners", listenersFile()).write(byKind);
        LOG.info(
                "listening for clients on {}{}{}, for peers on {}",
                urls.client(),
                urls.clientHttp().isEmpty() ? "" : ", for HTTP clients on " + urls.clientHttp(),
                urls.metrics().isEmpty() ? "" : ", for metrics on " + urls.metrics(),
                peers);
    }

    private ListenersFile listenersFile() {
        return new ListenersFile(settings.member().dataDirectory());
    }

    /// The file `listeners` in the data directory, which tells scripts where a running member
    /// listens: one line `KIND URL` for each URL. The member does not need it, so failures are only
    /// logged.
    private static final class ListenersFile implements AutoCloseable {
        private static final Logger LOG = LoggerFactory.getLogger(ListenersFile.class);

        private final Path file;
        private final Path unfinished;

        ListenersFile(Path dataDirectory) {
            this.file = dataDirectory.resolve("listeners");
            this.unfinished = dataDirectory.resolve("listeners.tmp");
        }

        /// Readers see all lines or no file.
        void write(SequencedMap<String, List<URI>> urlsByKind) {
            StringBuilder lines = new StringBuilder();
            urlsByKind.forEach((kind, urls) ->
                    urls.forEach(url -> lines.append(kind).append(' ').append(url).append('\n')));
            try {
                Files.writeString(unfinished, lines);
                Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
            } catch (IOException failure) {
                LOG.warn("cannot write {}: {}", file, failure.toString());
                delete();
            }
        }

        void delete() {
            try {
                Files.deleteIfExists(file);
                Files.deleteIfExists(unfinished);
            } catch (IOException failure) {
                LOG.warn("cannot delete the list of listeners: {}", failure.toString());
            }
        }

        @Override
        public void close() {
            delete();
        }
    }
}
