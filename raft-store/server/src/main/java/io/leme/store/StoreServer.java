package io.leme.store;

import io.leme.common.lifecycle.Closer;
import io.leme.store.apply.Applier;
import io.leme.store.auth.SimpleTokenProvider;
import io.leme.store.base.Ticker;
import io.leme.store.command.PublishMember;
import io.leme.store.config.ClusterSettings;
import io.leme.store.config.InvalidSettingsException;
import io.leme.store.config.MemberDirectory;
import io.leme.store.config.MemberSettings;
import io.leme.store.config.StoreSettings;
import io.leme.store.consensus.FatalErrorHandler;
import io.leme.store.consensus.Leadership;
import io.leme.store.consensus.Proposer;
import io.leme.store.consensus.groupcommit.GroupCommit;
import io.leme.store.consensus.groupcommit.GroupCommitEnvironment;
import io.leme.store.consensus.groupcommit.GroupCommitLimits;
import io.leme.store.consensus.groupcommit.LeaderHistory;
import io.leme.store.ratis.RatisNode;
import io.leme.store.rpc.ClientPort;
import io.leme.store.rpc.convert.ProtobufEventEncoder;
import io.leme.store.server.ApplyEventDispatcher;
import io.leme.store.server.ClusterBootstrap;
import io.leme.store.server.MemberArchive;
import io.leme.store.server.MemberDisks;
import io.leme.store.server.MemberLeases;
import io.leme.store.server.MemberPorts;
import io.leme.store.server.MembershipTasks;
import io.leme.store.server.PeriodicTasks;
import io.leme.store.server.RatisSettingsFactory;
import io.leme.store.server.ServiceFactory;
import io.leme.store.server.StartCheck;
import io.leme.store.server.StoreExecutors;
import io.leme.store.server.metrics.OperationMetrics;
import io.leme.store.server.metrics.PeerMetrics;
import io.leme.store.server.metrics.StoreMetrics;
import io.leme.store.service.cluster.FormatUpgrade;
import io.leme.store.service.cluster.RevisionClock;
import io.leme.store.storage.StorageException;
import io.leme.store.storage.UnknownFormatException;
import io.leme.store.storage.rocksdb.RocksBackend;
import io.leme.store.storage.rocksdb.RocksLatencyMetrics;
import io.leme.store.telemetry.Metrics;
import io.leme.store.telemetry.ProcessorLoad;
import io.leme.store.watch.ThrottledExecutor;
import io.leme.store.watch.WatchHub;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A running member: wires everything from the data directory up to the client port, and closes it
/// in reverse order.
public final class StoreServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StoreServer.class);

    private final StoreSettings settings;
    private final Closer resources = new Closer();
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private final CompletableFuture<Void> removed = new CompletableFuture<>();
    private final StoreExecutors threads = new StoreExecutors();
    private final PeriodicTasks tasks = new PeriodicTasks(threads.timers);
    private final Metrics metrics = new Metrics();
    private final RandomGenerator random = new SecureRandom();
    private final SimpleTokenProvider tokens;
    private final ApplyEventDispatcher events;
    private final MemberPorts ports;
    private Supplier<Optional<String>> stalls = Optional::empty;

    /// The data directory, until the peer port is open. A member without data neither stands nor
    /// votes before that.
    private Optional<MemberDirectory> beforePeers = Optional.empty();

    private StoreServer(StoreSettings settings) {
        this.settings = settings;
        this.tokens =
                new SimpleTokenProvider(
                        Ticker.SYSTEM, settings.member().authentication().tokenTtl());
        this.events = new ApplyEventDispatcher(tokens);
        this.ports = new MemberPorts(settings, resources, threads, metrics, random);
    }

    /// Starts a member. Returns when its client port is open, which is before it has a leader.
    /// Connections to that port wait until the member has caught up, for a bounded time.
    ///
    /// @param halt called when the member must not continue
    /// @throws io.leme.store.config.InvalidSettingsException when the settings do not fit the data
    ///   directory or a port is taken
    /// @throws IOException when the log cannot be opened, or the initial check finds corruption
    public static StoreServer start(StoreSettings settings, FatalErrorHandler halt)
            throws IOException {
        StartCheck.run(settings);
        StoreServer server = new StoreServer(ClusterBootstrap.resolve(settings));
        try {
            server.open(halt, server.openArchive());
            return server;
        } catch (UnknownFormatException later) {
            server.close();
            throw new InvalidSettingsException(
                    "--data-dir: %s: %s"
                            .formatted(settings.member().dataDirectory(), later.getMessage()));
        } catch (StorageException failure) {
            server.abort();
            String cause = failure.getCause() == null ? "" : ": " + failure.getCause();
            throw new IOException(failure.getMessage() + cause, failure);
        } catch (IOException | RuntimeException failure) {
            server.abort();
            throw failure;
        }
    }

    private void abort() {
        beforePeers.ifPresent(MemberDirectory::discardIfNew);
        close();
    }

    /// Completes when the member accepts clients and was published to the cluster.
    public CompletableFuture<Void> ready() {
        return ready.copy();
    }

    /// Serves clients in this JVM without a network, with the same checks as the client port.
    ///
    /// @param commonName identifies these clients, as a certificate with this name does on the port
    /// @return the endpoint for the client library
    public String openInProcess(String commonName) {
        return "in-process:" + ports.clientPort().openInProcess(commonName);
    }

    /// The port of the first client URL, which the system has chosen if that URL has port 0.
    public int clientPort() {
        return ports.firstClientPort();
    }

    /// Completes when this member was removed from its cluster and should stop.
    public CompletableFuture<Void> removed() {
        return removed.copy();
    }

    /// Names a part that has had work since the last call and has not advanced, if there is one.
    public Optional<String> stall() {
        return stalls.get();
    }

    /// Stops everything in order, within 5 s.
    @Override
    public void close() {
        // First, also after a failed start, because the tasks use the resources.
        tasks.close();
        resources.close();
    }

    private void open(FatalErrorHandler halt, Optional<MemberArchive> archive) throws IOException {
        MemberDirectory directory =
                resources.add("data directory", MemberDirectory.claim(settings));
        beforePeers = Optional.of(directory);
        Path root = directory.path();
        MemberDisks disks = MemberDisks.open(root, settings.member().walDirectory());
        ports.forgetEarlierListeners();
        resources.add("threads", threads);
        StoreMetrics storeMetrics = new StoreMetrics(metrics);
        Applier state = resources.add("state", state(directory.state(), storeMetrics.disk()));
        WatchHub hub = resources.add("watches", watches(state, halt));
        MemberLeases leases = new MemberLeases(state, settings.cluster().electionTimeout());
        events.join(hub, leases.clock(), leases::load);
        hub.start();

        RatisNode node = openLog(disks, state, halt);
        var clock =
                new RevisionClock(
                        InstantSource.system(),
                        Ticker.SYSTEM,
                        state::format,
                        () -> state.position().timeMillis());
        GroupCommit proposals = proposals(node, hub, clock);
        node.needsCommitsAtOnce(() -> hub.counts().streams() > 0 || state.auth().hasUsers());
        node.leadership().addListener(new LeaderLog());
        leases.start(proposals, node.leadership(), tasks);
        storeMetrics.consensus(node.leadership(), proposals);
        node.onSync(storeMetrics.logSyncs());
        storeMetrics.state(state);
        storeMetrics.watches(hub);
        storeMetrics.applied(events.counts());
        var factory = new ServiceFactory(settings, node, state, proposals, threads, random);
        ClientPort.Services services = factory.create(tokens, leases.clock(), hub, tasks);
        events.join(services.maintenanceServices().maintenance().compactions());
        resources.add(
                "disk monitor",
                disks.monitor(
                        state, node.space(), services.maintenanceServices().quota(), threads));
        var membership = new MembershipTasks(settings, node, services.members(), state, threads);
        var _ = membership.start(tasks, events).thenRun(() -> removed.complete(null));
        factory.checkInitialState(services.members());
        membership.compareClocks(tasks, clock);
        FormatUpgrade upgrade = membership.upgradeFormat(tasks, events.counts(), proposals, clock);
        storeMetrics.members(services.members()::isLearner);
        storeMetrics.quota(settings.member().maintenance().quotaBytes(), root);
        storeMetrics.services(services, events.counts());
        new OperationMetrics(metrics).of(state, events.counts(), services);
        new PeerMetrics(metrics, node.leadership().self(), node.peerStats())
                .register(services.members()::ids);
        archive.ifPresent(
                it -> resources.add(it.start(node, state, proposals, clock::now, root, metrics)));
        ports.open(services, node, state);
        publish(membership, proposals, node, upgrade);
        stalls = node::stall;
    }

    private RatisNode openLog(MemberDisks disks, Applier state, FatalErrorHandler halt)
            throws IOException {
        RatisNode node =
                resources.add(
                        "log",
                        RatisNode.open(
                                RatisSettingsFactory.of(settings, disks.log()),
                                state,
                                halt,
                                RatisSettingsFactory.retention(settings),
                                Ticker.SYSTEM,
                                Ticker.SYSTEM));
        beforePeers = Optional.empty();
        return node;
    }

    private Optional<MemberArchive> openArchive() {
        long clusterId = settings.cluster().clusterId();
        return settings.member()
                .archive()
                .map(archive -> resources.add(new MemberArchive(archive, clusterId)));
    }

    private Applier state(Path directory, RocksLatencyMetrics times) {
        return new Applier(
                directory, path -> RocksBackend.open(path, times, Ticker.SYSTEM), events);
    }

    private WatchHub watches(Applier state, FatalErrorHandler halt) {
        ThrottledExecutor history =
                new ThrottledExecutor(
                        threads.history,
                        () -> state.applied().index(),
                        Ticker.SYSTEM,
                        LockSupport::parkNanos);
        return new WatchHub(
                state,
                new ProtobufEventEncoder(),
                history,
                settings.cluster().maxRequestBytes(),
                cause -> halt.halt("the watch hub failed", cause));
    }

    private GroupCommit proposals(RatisNode node, WatchHub hub, RevisionClock clock) {
        ClusterSettings cluster = settings.cluster();
        LeaderHistory leaders = new LeaderHistory(Ticker.SYSTEM, cluster.electionTimeout());
        node.leadership().addListener(leaders);
        GroupCommit proposals =
                resources.add(
                        "proposals",
                        new GroupCommit(
                                settings.member().id(),
                                random.nextLong() >>> 1,
                                node.entryLog(),
                                GroupCommitLimits.standard(
                                        cluster.maxRequestBytes(), cluster.electionTimeout()),
                                leaders,
                                new GroupCommitEnvironment(
                                        Ticker.SYSTEM,
                                        clock::envelopeMillis,
                                        ProcessorLoad.SYSTEM,
                                        hub::backlogReads,
                                        threads.answers,
                                        threads.timers)));
        node.leadership().addListener(proposals);

        events.join(proposals);
        return proposals;
    }

    private void publish(
            MembershipTasks membership, Proposer proposer, RatisNode node, FormatUpgrade upgrade) {
        MemberSettings member = settings.member();
        PublishMember self =
                new PublishMember(
                        member.id(),
                        member.name(),
                        texts(member.urls().peer()),
                        ports.advertisedClientUrls());
        CompletableFuture<Void> published = membership.publish(proposer, self);
        var _ =
                published
                        .thenCompose(_ -> upgrade.beforeClients())
                        .runAfterBoth(
                                ports.acceptClientsWhenCaughtUp(node, tasks, published, upgrade),
                                () -> {
                                    MemberPorts.logConnections(node.peerStats());
                                    LOG.info("ready to serve client requests");
                                    ready.complete(null);
                                });
    }

    private static List<String> texts(List<URI> urls) {
        return urls.stream().map(URI::toString).toList();
    }

    /// Logs changes of the leader.
    private static final class LeaderLog implements Leadership.Listener {
        @Override
        public void leaderChanged(OptionalLong leader) {
            if (leader.isPresent()) {
                LOG.info("leader is {}", Long.toHexString(leader.getAsLong()));
            } else {
                LOG.info("no leader");
            }
        }
    }
}
